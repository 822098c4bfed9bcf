/** Chooses between an existing history file and a configured PostgreSQL database. */

import { statSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { shellArg } from '#core/domain/text/shell.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { withReadTimeout } from '../resume/saved-state.ts';
import { inspectContents } from '../upkeep/postgres-inspect.ts';
import {
  type StoreLocation,
  type PostgresLocation,
  historyFile,
  configuredLocation,
  formatLocation,
  formatServer,
} from './location.ts';

export type ActiveLocation = {
  place: StoreLocation;
  /** Set if a database is configured but the file is used instead. */
  ignoredDatabase: { problem: string; remedy: string } | null;
  /** True if the database was seen to contain the history although the file still exists. */
  hasReplacedFile: boolean;
};

/**
 * `DATABASE_URL` may be set for another program. An existing file therefore stays in use until its history
 * has been moved to the database. Otherwise the history would appear to be lost.
 */
export async function resolveActiveLocation(
  config: Parameters<typeof configuredLocation>[0],
): Promise<ActiveLocation> {
  const place = configuredLocation(config);
  const file = historyFile(config.dataDir);
  const configured = { place, ignoredDatabase: null, hasReplacedFile: false };
  if (typeof place === 'string' || !hasContent(file)) return configured;
  const useFile = (state: string, remedy: string): ActiveLocation => {
    const name = place.isFromEnvironment ? 'the database in DATABASE_URL' : 'the database';
    const otherwise = place.isFromEnvironment
      ? 'if it belongs to another program, unset DATABASE_URL for Rollcall'
      : 'to keep using the file, remove "store" from the configuration';
    const ignoredDatabase = {
      problem: `${name} ${state}, so ${file} is used`,
      remedy: `${remedy}; ${otherwise}`,
    };
    return { place: file, ignoredDatabase, hasReplacedFile: false };
  };
  // An outage must not send an installation back to the file that it has moved away from.
  const belongsToRollcall = !place.isFromEnvironment || (await wasUsed(place, config.dataDir));
  const contents = await (belongsToRollcall
    ? withReadTimeout(inspectContents(place))
    : inspectContents(place));
  if (contents?.ok !== true) {
    if (belongsToRollcall || contents === undefined) return configured;
    return useFile(
      `cannot be read (${contents.error.message}) and is not known to contain this history`,
      'to use the database, fix the connection and restart Rollcall',
    );
  }
  if (contents.value === 'history') return { ...configured, hasReplacedFile: true };
  const url = place.isFromEnvironment ? '"$DATABASE_URL"' : shellArg(formatLocation(place), 'URL');
  return useFile(
    contents.value === 'empty' ? 'has no history yet' : 'has only part of the history',
    `to use the database, run ${INVOCATION.command} history move --to ${url} and restart Rollcall`,
  );
}

function hasContent(file: string): boolean {
  try {
    return statSync(file).size > 0;
  } catch {
    return false;
  }
}

/** Lists the database that has replaced the history file, with one line for each server. */
const markerFile = (dataDir: string): string => join(dataDir, 'postgres-in-use');
const markerLines = ({ servers, database }: PostgresLocation): string[] =>
  servers.map((server) => `${formatServer(server)}/${database}`);

async function wasUsed(place: PostgresLocation, dataDir: string): Promise<boolean> {
  const lines = (await readFile(markerFile(dataDir), 'utf8').catch(() => '')).split('\n');
  return markerLines(place).some((line) => lines.includes(line));
}

/** Like `resolveActiveLocation`, but logs an ignored database and remembers one that is in use. */
export async function resolveLocationAtStartup(
  config: Parameters<typeof configuredLocation>[0],
  warn: (message: string) => void,
): Promise<StoreLocation> {
  const { place, ignoredDatabase, hasReplacedFile } = await resolveActiveLocation(config);
  if (ignoredDatabase !== null) warn(`${ignoredDatabase.problem}; ${ignoredDatabase.remedy}`);
  if (hasReplacedFile && typeof place !== 'string') {
    const marker = markerFile(config.dataDir);
    await writeFile(marker, `${markerLines(place).join('\n')}\n`, { mode: 0o600 }).catch(() =>
      warn(`${marker} cannot be written, so a start during a database outage may use the old history file`),
    );
  }
  return place;
}
