import { type StoreLocation, formatLocation } from '#core/history/location/location.ts';
import { RESTORE_ADVICE, isDamage } from '#core/history/remedy.ts';
import { checkHistory } from '#core/history/upkeep/check.ts';
import { escapeControlCharacters } from '#core/util/escape-control-characters.ts';
import type { LogOutput } from '#core/util/log.ts';
import { EXIT, type Output, successOutput, failureOutput } from '../output.ts';
import { withProgress } from './progress.ts';

const REMEDY =
  `to recover the data, ${RESTORE_ADVICE}. ` +
  'A damaged row can also stay: Rollcall ignores it and keeps recording.';

/** Runs `rollcall history check`. Errors go to stderr, one per line. */
export async function checkHistoryCommand(place: StoreLocation, progress: LogOutput): Promise<Output> {
  const problems = await withProgress(progress, (onProgress) => checkHistory(place, onProgress));
  const file = formatLocation(place);
  if (!problems.ok)
    return failureOutput(isDamage(problems.error) ? file : `${file} could not be checked`, problems.error);
  if (problems.value.length === 0) return successOutput(`${file}: no errors found\n`);
  const stderr = [...problems.value.map((problem) => `${file}: ${problem}`), REMEDY]
    .map((line) => `rollcall: ${escapeControlCharacters(line)}\n`)
    .join('');
  return { exitCode: EXIT.failed, stdout: '', stderr };
}
