/** Interprets the servers' schedules: lists of cron expressions and aliases. */

import { boundedMap } from './bounded-map.ts';
import { type CronParser, type CronRuns, longestCronGapMs, nextCronRunMs, parseCron } from './cron.ts';
import { type Server, isIncusFrom } from './server-behavior.ts';
import { DAY_MS, HOUR_MS } from './time.ts';

export type Schedule = {
  /**
   * An upper bound for the time between two runs, which does not depend on the server's time zone. It is
   * Infinity if the schedule has no run times.
   */
  longestGapMs: number;
  /** Estimates the next run. Cron expressions use UTC, and aliases count from the last run. */
  nextRunMs(lastRunMs: number | null, nowMs: number): number | null;
};

type Entry = { gapMs: number; runs?: CronRuns };

/** For snapshots, the server picks the time of an alias from a database ID that it does not expose. */
const ALIAS_GAPS_MS: ReadonlyMap<string, number> = new Map([
  ['@hourly', HOUR_MS],
  ['@daily', DAY_MS],
  ['@midnight', DAY_MS],
  ['@weekly', 7 * DAY_MS],
  ['@monthly', 31 * DAY_MS],
  ['@annually', 366 * DAY_MS],
  ['@yearly', 366 * DAY_MS],
  ['@startup', Infinity],
  ['@never', Infinity],
]);

const MAX_CACHED = 2000;
const cache = boundedMap<{ schedule: Schedule | null }>(MAX_CACHED);

/** Incus changed its parser in 6.0.5 and 6.12, without an API extension. Null if the server is unknown. */
export function cronParserOf(server: Server): CronParser | null {
  if (server.product === 'lxd') return 'robfig';
  const isNew = server.product === null ? null : isIncusFrom(server, 5, 12);
  if (isNew === null) return null;
  return isNew ? 'gronx' : 'robfig';
}

function parseEntry(text: string, parser: CronParser): Entry | null {
  const gapMs = ALIAS_GAPS_MS.get(text);
  if (gapMs !== undefined) return { gapMs };
  const runs = parseCron(text, parser);
  return runs && { gapMs: longestCronGapMs(runs), runs };
}

function nextRunOf({ gapMs, runs }: Entry, lastRunMs: number | null, nowMs: number): number {
  if (gapMs === Infinity) return Infinity;
  if (runs !== undefined) return nextCronRunMs(runs, nowMs);
  if (lastRunMs === null) return nowMs + gapMs;
  return lastRunMs + gapMs * Math.max(1, Math.ceil((nowMs - lastRunMs) / gapMs));
}

function combine(texts: readonly string[], parser: CronParser): Schedule | null {
  const entries = texts.map((text) => parseEntry(text, parser));
  if (!entries.every((entry) => entry !== null)) return null;
  return {
    longestGapMs: entries.reduce((gapMs, entry) => Math.min(gapMs, entry.gapMs), Infinity),
    nextRunMs(lastRunMs, nowMs) {
      const nextMs = entries.reduce(
        (atMs, each) => Math.min(atMs, nextRunOf(each, lastRunMs, nowMs)),
        Infinity,
      );
      return nextMs === Infinity ? null : nextMs;
    },
  };
}

/**
 * The server splits a list at every comma, even within a field, and skips the fragments that this leaves.
 * See `buildCronSpecs` in snapshot_common.go.
 */
const snapshotEntriesOf = (text: string): string[] =>
  text.includes(', ')
    ? text
        .split(',')
        .map((piece) => piece.trim())
        .filter((piece) => piece.startsWith('@') || piece.split(/\s+/).length >= 5)
    : [text];

/** Parses `snapshots.schedule`. Returns null if Rollcall cannot interpret it. */
export function parseSnapshotSchedule(text: string, parser: CronParser | null): Schedule | null {
  const key = `${parser} ${text}`;
  const known = cache.get(key);
  if (known !== undefined) return known.schedule;
  const entries = snapshotEntriesOf(text.toLowerCase());
  let schedule = combine(entries, parser ?? 'robfig');
  if (parser === null && schedule?.longestGapMs !== combine(entries, 'gronx')?.longestGapMs) schedule = null;
  cache.set(key, { schedule });
  return schedule;
}

/**
 * Parses the `schedule` of an LXD replicator, which keeps the commas within fields and needs its aliases in
 * lowercase. See `replicatorIsScheduledNow` in api_replicators.go.
 */
export const parseReplicatorSchedule = (text: string): Schedule | null =>
  combine(
    text.split(', ').map((piece) => piece.trim()),
    'robfig',
  );
