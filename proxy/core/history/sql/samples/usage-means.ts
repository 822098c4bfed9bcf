/** Summarizes the stored usage of many instances in coarser steps, without building a point for each reading. */

import { MINUTE_MS } from '#core/domain/time.ts';
import type { UsageMeans, UsageMeansQuery, UsageMeansResult } from '#core/history/store.ts';
import type { UnreadableRow } from '#core/history/stored/read.ts';
import { USAGE_SERIES } from '#core/wire/usage-series.ts';
import type { Sql } from '../tables.ts';
import { MINUTES_COLUMN, USAGE_METRIC, USAGE_TIERS, type UsageColumn, scanUsage } from './usage-format.ts';
import { readUsageRows } from './usage-reads.ts';

type Totals = { sums: number[]; weights: number[] };
type TrackTotals = Omit<UsageMeans, 'means'> & { totals: Totals[] };

export async function readUsageMeans(db: Sql, query: UsageMeansQuery): Promise<UsageMeansResult> {
  const { fromMs, toMs, stepMs, members } = query;
  const stored = query.series.map((name) => USAGE_SERIES[name].stored);
  // A size is also known while the instance is stopped.
  const isWhileRunning = query.series.map((name) => USAGE_SERIES[name].source !== 'volume');
  const names = [
    ...stored.map(({ name }) => name),
    ...(isWhileRunning.includes(true) ? [MINUTES_COLUMN] : []),
  ];
  const zeros = (): number[] => new Array<number>(Math.ceil((toMs - fromMs) / stepMs)).fill(0);
  const tracks = new Map<string, TrackTotals>();
  const unreadable: UnreadableRow[] = [];
  let storedStepMs = 0;

  const add = (track: TrackTotals, columns: UsageColumn[], rowFromMs: number, ownStepMs: number): void => {
    const length = Math.max(...columns.map((column) => column.length));
    const end = Math.min(length, Math.ceil((toMs - rowFromMs) / ownStepMs));
    for (let step = Math.max(0, Math.floor((fromMs - rowFromMs) / ownStepMs)); step < end; step += 1) {
      const at = Math.max(0, Math.floor((rowFromMs + step * ownStepMs - fromMs) / stepMs));
      const minutes = columns[stored.length]?.[step];
      const ranMs = typeof minutes === 'number' ? minutes * MINUTE_MS : ownStepMs;
      let hasRun = false;
      for (let index = 0; index < stored.length; index += 1) {
        const units = columns[index]?.[step];
        const totals = track.totals[index];
        if (typeof units !== 'number' || totals === undefined) continue;
        const value = units * (stored[index]?.resolution ?? 1);
        const weight = isWhileRunning[index] ? ranMs : ownStepMs;
        totals.sums[at] = (totals.sums[at] ?? 0) + value * weight;
        totals.weights[at] = (totals.weights[at] ?? 0) + weight;
        storedStepMs = Math.max(storedStepMs, ownStepMs);
        if (isWhileRunning[index]) hasRun = true;
        else {
          track.firstSizeBytes ??= value;
          track.lastSizeBytes = value;
        }
      }
      if (hasRun) track.runningMs[at] = (track.runningMs[at] ?? 0) + ranMs;
    }
  };

  // The coarsest tier has the oldest readings.
  for (const tier of USAGE_TIERS.toReversed())
    for (const row of await readUsageRows(db, query, tier)) {
      const found = scanUsage(row.data, names, members);
      if (found === null)
        unreadable.push({ kind: USAGE_METRIC, name: String(row.id), problem: 'invalid data' });
      for (const { project, name, member, columns } of found ?? []) {
        const key = `${project}\n${name}\n${member}`;
        let track = tracks.get(key);
        if (track === undefined) {
          const totals = stored.map(() => ({ sums: zeros(), weights: zeros() }));
          track = { project, name, member, runningMs: zeros(), totals };
          tracks.set(key, track);
        }
        add(track, columns, row.from_ms, tier.stepMs);
      }
    }
  const items = [...tracks.values()]
    .filter(({ totals }) => totals.some(({ weights }) => weights.some((weight) => weight > 0)))
    .map(({ totals, ...track }) => ({
      ...track,
      means: totals.map(({ sums, weights }) =>
        weights.map((weight, at) => (weight === 0 ? null : (sums[at] ?? 0) / weight)),
      ),
    }));
  return { items, unreadable, storedStepMs };
}
