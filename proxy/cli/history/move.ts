import { existsSync } from 'node:fs';
import { Findings } from '../../config/problems.ts';
import { systemFiles } from '../../config/files.ts';
import { readPostgresUrl, withPassword } from '../../config/store.ts';
import { moveHistory } from '../../history/move.ts';
import { nameOfPlace } from '../../history/place.ts';
import { formatWarnings, settingsRefused } from '../check.ts';
import type { Given } from '../command-line.ts';
import { type Output, done, failed, noHistory } from '../output.ts';
import { formatCount, formatMoment } from './columns.ts';

/** Runs `rollcall history move --to URL`. */
export async function moveTo(values: Given['values'], file: string, cwd: string): Promise<Output> {
  const findings = new Findings();
  const given = (key: string, path: string) => ({
    path,
    directory: cwd,
    spot: { where: 'command line', key },
  });
  const { to = '', 'password-file': passwordFile } = values;
  const found = readPostgresUrl(given('--to', to), systemFiles, findings);
  const secret = passwordFile === undefined ? undefined : given('--password-file', passwordFile);
  const place = found && withPassword(found, secret, systemFiles, findings);
  if (place === null) return settingsRefused(findings);
  if (!existsSync(file)) return noHistory(file);
  const moved = await moveHistory(file, place, Date.now);
  if (!moved.ok) return failed(`${file} could not be moved to ${nameOfPlace(place)}`, moved.error);
  const { rows, atMs } = moved.value;
  const what = `${formatCount(rows)} rows, matching ${file} as of ${formatMoment(atMs)}`;
  return done(`${nameOfPlace(place)}: ${what}\n`, formatWarnings(findings.warnings));
}
