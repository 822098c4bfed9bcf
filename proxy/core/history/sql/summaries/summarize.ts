/** Computes a usage summary from the instance records and the stored usage. */

import { setImmediate as nextTurn } from 'node:timers/promises';
import { instanceName } from '#core/history/facts.ts';
import type { UsageSummaryQuery } from '#core/history/store.ts';
import { SUMMARY_SERIES, type UsageSummary, emptySummary } from '#core/history/usage-summary.ts';
import { mapInTurns } from '#core/util/take-turns.ts';
import { type TrackOwner, USAGE_METRIC } from '../samples/usage-format.ts';
import { readUsageRows } from '../samples/usage-reads.ts';
import { createUsageScanner } from '../samples/usage-scan.ts';
import type { Sql } from '../tables.ts';
import { readInstanceRecords } from './instance-records.ts';
import { TrackTotals, UsageColumns } from './track-totals.ts';

/** Writes and other reads run in between. */
const ROWS_PER_TURN = 32;

const keyOf = (owner: TrackOwner): string => `${instanceName(owner)}\n${owner.member}`;

export async function summarize(db: Sql, query: UsageSummaryQuery): Promise<UsageSummary> {
  const { fromMs, toMs, series = SUMMARY_SERIES } = query;
  const summary = emptySummary(query);
  const { unreadable } = summary;
  const { instances, settings } = await readInstanceRecords(db, query, unreadable);
  summary.settings = settings;
  const columns = new UsageColumns(series);
  /** Instances that had the same name on the same member, oldest first. */
  const namesakes = new Map<string, TrackTotals[]>();
  for (const instance of instances)
    namesakes
      .getOrInsert(keyOf({ ...instance.identity, member: instance.member }), [])
      .push(new TrackTotals(summary, instance));
  const unrecorded = ({ member, ...ref }: TrackOwner): TrackTotals =>
    new TrackTotals(summary, {
      identity: { ...ref, createdAtMs: null, lastUsedAtMs: null },
      member,
      records: [],
    });
  const byOwner = new Map<TrackOwner, TrackTotals[]>();
  const tracksOf = (owner: TrackOwner): TrackTotals[] =>
    namesakes.getOrInsertComputed(keyOf(owner), () => [unrecorded(owner)]);

  const scan = createUsageScanner(columns.byStoredName, query.members);
  const rows = series.length === 0 ? [] : await readUsageRows(db, query);
  for (const [index, { id, from_ms: rowFromMs, tier, data }] of rows.entries()) {
    if (index % ROWS_PER_TURN === 0) await nextTurn();
    const first = Math.max(0, Math.floor((fromMs - rowFromMs) / tier.stepMs));
    const end = Math.ceil(Math.min(tier.chunkMs, toMs - rowFromMs) / tier.stepMs);
    const isReadable = scan(data, (owner) => {
      const tracks = byOwner.getOrInsertComputed(owner, tracksOf);
      for (let step = first, track = 0; step < end; step += 1) {
        if (!columns.hasReading(step)) continue;
        const atMs = rowFromMs + step * tier.stepMs;
        // A reading belongs to the first instance that had not left by its start.
        while (track < tracks.length - 1 && tracks[track]?.hasLeftBy(atMs)) track += 1;
        tracks[track]?.add(columns, step, atMs, tier.stepMs);
        summary.storedStepMs = Math.max(summary.storedStepMs, tier.stepMs);
      }
    });
    if (!isReadable) unreadable.push({ kind: USAGE_METRIC, name: String(id), problem: 'invalid data' });
  }
  await mapInTurns([...namesakes.values()].flat(), (track) => track.appendToSummary(series));
  return summary;
}
