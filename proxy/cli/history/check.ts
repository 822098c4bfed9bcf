import { checkHistory } from '../../history/check.ts';
import { type Place, nameOfPlace } from '../../history/place.ts';
import { legible } from '../../escape-control-characters.ts';
import { EXIT, type Output, done, failed } from '../output.ts';

/** Runs `rollcall history check`. Errors go to stderr, one per line. */
export async function examineHistory(place: Place): Promise<Output> {
  const problems = await checkHistory(place);
  const file = nameOfPlace(place);
  if (!problems.ok) return failed(`${file} could not be checked`, problems.error);
  if (problems.value.length === 0) return done(`${file}: no errors found\n`);
  const stderr = problems.value.map((problem) => `rollcall: ${legible(`${file}: ${problem}`)}\n`).join('');
  return { exitCode: EXIT.failed, stdout: '', stderr };
}
