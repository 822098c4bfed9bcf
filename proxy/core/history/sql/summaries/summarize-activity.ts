/** Computes an activity summary from the stored events, operations and changes. */

import * as z from 'zod/mini';
import { ENTRY_REACH_MS, buildEntries } from '#core/domain/activity/entries/build.ts';
import type { ProductOfVersion } from '#core/domain/activity/entries/describe-change.ts';
import type { Entry } from '#core/domain/activity/entries/entry.ts';
import { separateRoutine } from '#core/domain/activity/entries/rows.ts';
import { productName } from '#core/domain/members/member-status.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { ActivitySummary } from '#core/history/activity-summary.ts';
import type { ActivityQuery } from '#core/history/store.ts';
import { FrameFact } from '#core/history/stored/cluster.ts';
import { type UnreadableRow, parseJson } from '#core/history/stored/read.ts';
import { inTurn } from '#core/util/take-turns.ts';
import { factsOver } from '../facts.ts';
import { parseOccurrences, readAllChanges, readOccurrencesUnparsed } from '../lists.ts';
import type { Sql } from '../tables.ts';
import { type FinishedJob, findFinishedJobs, separateJobs } from './finished-jobs.ts';

/** Writes and other reads run between two slices. */
export const ACTIVITY_SLICE_MS = 6 * HOUR_MS;

const Server = z.object({ cluster: z.pick(FrameFact.shape.cluster, { product: true, serverVersion: true }) });

/** A change of version names no product, and the cluster may have been migrated from LXD to Incus. */
async function readProducts(db: Sql, { cluster, fromMs, toMs }: ActivityQuery): Promise<ProductOfVersion> {
  const frames = await factsOver(db, cluster, ['frame'], fromMs, toMs);
  const servers = frames.flatMap(({ value }) => Server.safeParse(parseJson(value ?? '')).data?.cluster ?? []);
  return (version) => {
    const server = servers.find(
      ({ product, serverVersion }) => product !== null && serverVersion === version,
    );
    return server && productName(server);
  };
}

/** The finished jobs of each cluster's latest period that was read. */
const remembered = new WeakMap<Sql, Map<string, { toMs: number; jobs: FinishedJob[] }>>();

async function readEntries(db: Sql, period: ActivityQuery, unreadable: UnreadableRow[]): Promise<Entry[]> {
  const { cluster, fromMs, toMs } = period;
  const around = { ...period, fromMs: fromMs - ENTRY_REACH_MS, toMs: toMs + ENTRY_REACH_MS };
  const isInPeriod = ({ atMs }: { atMs: number }): boolean => fromMs <= atMs && atMs < toMs;
  const latest = remembered.getOrInsertComputed(db, () => new Map());
  const { jobs, rest } = separateJobs(
    latest.get(cluster)?.jobs ?? [],
    await readOccurrencesUnparsed(db, around),
  );
  const [occurrences, changes] = [parseOccurrences(rest), await readAllChanges(db, around)];
  unreadable.push(...[...occurrences.unreadable, ...changes.unreadable].filter(isInPeriod));
  const productOf = changes.items.some(({ kind }) => kind === 'version')
    ? await readProducts(db, around)
    : undefined;
  const built = await inTurn(() =>
    buildEntries({ occurrences: occurrences.items, changes: changes.items }, productOf),
  );
  if (toMs >= (latest.get(cluster)?.toMs ?? 0))
    latest.set(cluster, { toMs, jobs: [...jobs, ...findFinishedJobs(built, occurrences.items)] });
  return [...jobs.flatMap(({ entries }) => entries), ...built.map(({ entry }) => entry)]
    .filter(isInPeriod)
    .toSorted((a, b) => a.atMs - b.atMs);
}

export async function summarizeActivity(db: Sql, query: ActivityQuery): Promise<ActivitySummary> {
  const { fromMs, toMs } = query;
  const [slices, unreadable]: [Entry[][], UnreadableRow[]] = [[], []];
  for (let startMs = fromMs; startMs < toMs; startMs += ACTIVITY_SLICE_MS) {
    const slice = { ...query, fromMs: startMs, toMs: Math.min(toMs, startMs + ACTIVITY_SLICE_MS) };
    slices.push(await readEntries(db, slice, unreadable));
  }
  return { fromMs, toMs, ...separateRoutine(slices.flat(), query), unreadable };
}
