/** Interprets the servers' schedules: lists of cron expressions and aliases. Do not import it in the browser. */
import { Cron } from 'croner';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './time.ts';

/** The server picks the minute, and usually the hour, of an alias from a database ID that it does not expose. */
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

const SAMPLE_START_MS = Date.UTC(2024, 0, 1);
/** Includes two leap days. */
const SAMPLE_MS = 5 * 366 * DAY_MS;
const WEEKLY_SAMPLE_MS = 14 * DAY_MS;
const MAX_CACHED = 2000;

/** A comma without a space belongs to a cron field. */
const entriesOf = (schedule: string): string[] =>
  schedule
    .trim()
    .toLowerCase()
    .split(/,\s+|,(?=@)/);

const cronOf = (expression: string): Cron => new Cron(expression, { utcOffset: 0, sloppyRanges: true });

function cached<T>(compute: (text: string) => T): (text: string) => T {
  const results = new Map<string, T>();
  return (text) => {
    const known = results.get(text);
    if (known !== undefined) return known;
    if (results.size >= MAX_CACHED) results.clear();
    const result = compute(text);
    results.set(text, result);
    return result;
  };
}

/** Returns the longest gap between the runs in a period, and the time from the first run to the last. */
function sample(expression: string, periodMs: number): { gapMs: number; spanMs: number } {
  const cron = cronOf(expression);
  const after = (atMs: number): number => cron.nextRun(new Date(atMs))?.getTime() ?? Infinity;
  const firstMs = after(SAMPLE_START_MS - MINUTE_MS);
  if (firstMs === Infinity) return { gapMs: Infinity, spanMs: 0 };
  let [lastMs, gapMs] = [firstMs, 0];
  for (let atMs = after(firstMs); atMs < SAMPLE_START_MS + periodMs; atMs = after(atMs))
    [lastMs, gapMs] = [atMs, Math.max(gapMs, atMs - lastMs)];
  return { gapMs, spanMs: lastMs - firstMs };
}

// Times and days are sampled separately, because `* * * * *` has millions of runs in the period.
const sampleTimes = cached((fields) => sample(`${fields} * * *`, DAY_MS));
const sampleDays = cached((fields) =>
  sample(`0 0 ${fields}`, fields.startsWith('* * ') ? WEEKLY_SAMPLE_MS : SAMPLE_MS),
);

function cronGapMs(expression: string): number | null {
  const fields = expression.split(/\s+/);
  if (fields.length !== 5) return null;
  try {
    const times = sampleTimes(fields.slice(0, 2).join(' '));
    return Math.max(times.gapMs, sampleDays(fields.slice(2).join(' ')).gapMs - times.spanMs);
  } catch {
    return null;
  }
}

/**
 * An upper bound for the time between two runs, which does not depend on the server's time zone. It is
 * Infinity if the schedule has no run times, and null if it cannot be parsed.
 */
export const longestGapMs: (schedule: string) => number | null = cached((schedule) => {
  const gaps = entriesOf(schedule).map((entry) => ALIAS_GAPS_MS.get(entry) ?? cronGapMs(entry));
  return gaps.every((gap) => gap !== null) ? Math.min(...gaps) : null;
});

/** Estimates the next run of a valid schedule. Cron expressions use UTC, and aliases count from the last run. */
export function nextRunMs(schedule: string, lastRunMs: number | null, nowMs: number): number | null {
  const runs = entriesOf(schedule).map((entry) => {
    const gapMs = ALIAS_GAPS_MS.get(entry);
    if (gapMs === undefined) return cronOf(entry).nextRun(new Date(nowMs))?.getTime() ?? Infinity;
    if (lastRunMs === null) return nowMs + gapMs;
    return lastRunMs + gapMs * Math.max(1, Math.ceil((nowMs - lastRunMs) / gapMs));
  });
  const nextMs = Math.min(...runs);
  return nextMs === Infinity ? null : nextMs;
}
