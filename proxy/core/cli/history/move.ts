import { existsSync } from 'node:fs';
import { systemFiles } from '#core/config/files.ts';
import { readPostgresUrl, withPassword } from '#core/config/options/store.ts';
import { ConfigDiagnostics } from '#core/config/problems.ts';
import { formatUtcTimestamp } from '#core/domain/text/utc.ts';
import { formatLocation } from '#core/history/location/location.ts';
import { moveHistory } from '#core/history/transfer/move.ts';
import { formatWarnings, configErrorOutput } from '../check.ts';
import type { CommandArgs } from '../command-line.ts';
import { type Output, successOutput, failureOutput, noHistory } from '../output.ts';
import { formatCount } from './columns.ts';

/** Runs `rollcall history move --to URL`. */
export async function moveTo(values: CommandArgs['values'], file: string, cwd: string): Promise<Output> {
  const findings = new ConfigDiagnostics();
  const fromOption = (key: string, path: string) => ({
    path,
    directory: cwd,
    spot: { where: 'command line', key },
  });
  const { to = '', 'password-file': passwordFile } = values;
  const found = readPostgresUrl(fromOption('--to', to), systemFiles, findings);
  const secret = passwordFile === undefined ? undefined : fromOption('--password-file', passwordFile);
  const place = found && withPassword(found, secret, systemFiles, findings);
  if (place === null) return configErrorOutput(findings);
  if (!existsSync(file)) return noHistory(file);
  const moved = await moveHistory(file, place, Date.now);
  if (!moved.ok) return failureOutput(`${file} could not be moved to ${formatLocation(place)}`, moved.error);
  const { rows, atMs } = moved.value;
  const what = `${formatCount(rows)} rows, matching ${file} as of ${formatUtcTimestamp(atMs)}`;
  return successOutput(`${formatLocation(place)}: ${what}\n`, formatWarnings(findings.warnings));
}
