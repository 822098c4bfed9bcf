import type { Config } from '../config/config.ts';
import { resolveActiveLocation } from '../history/location/active-location.ts';
import type { StoreLocation } from '../history/location/location.ts';
import { escapeControlCharacters } from '../util/escape-control-characters.ts';
import type { Output } from './output.ts';

/** Runs a command on the history in use, and adds a warning if that is not the configured database. */
export async function withActiveHistory(
  config: Pick<Config, 'store' | 'dataDir'>,
  command: (place: StoreLocation) => Promise<Output>,
): Promise<Output> {
  const { place, ignoredDatabase } = await resolveActiveLocation(config);
  const output = await command(place);
  if (ignoredDatabase === null) return output;
  const warning = escapeControlCharacters(`${ignoredDatabase.problem}; ${ignoredDatabase.remedy}`);
  return { ...output, stderr: `rollcall: warning: ${warning}\n${output.stderr}` };
}
