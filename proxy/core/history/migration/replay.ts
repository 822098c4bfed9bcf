/** Reads the snapshots of old history again, for the steps that add what its release did not conclude. */

import { nextUpgrade, withUpgrade } from '#core/domain/members/upgrade.ts';
import { isUnrecordedGap } from '#core/domain/verdict/recording-gap.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { VIEW_KINDS } from '../facts.ts';
import { decodeFacts } from '../read/decode.ts';
import { MAX_SAMPLE_AGE_MS, readingsOf } from '../read/readings.ts';
import { snapshotAt } from '../read/rehydrate.ts';
import { dataGapsOf } from '../read/status-history.ts';
import { unwrap } from '../read/store-reads.ts';
import type { Fact, HistoryStore } from '../store.ts';
import type { ConversionContext } from './step.ts';

export type ClusterRange = { cluster: string; fromMs: number; toMs: number };

const RECORDING = { state: 'recording', sinceMs: null, reason: null, firstMs: null } as const;

export const recordedRanges = ({ db }: ConversionContext): Promise<ClusterRange[]> =>
  db.selectFrom('recorded').select(['cluster', 'first_ms as fromMs', 'at_ms as toMs']).execute();

/** Returns the ends of the range, and the times in it at which a record of one of the kinds changed. */
export async function changeTimes(
  store: HistoryStore,
  { cluster, fromMs, toMs }: ClusterRange,
  kinds: readonly string[],
): Promise<number[]> {
  const facts = await unwrap(store.over(cluster, kinds, fromMs, toMs));
  const times = facts.map((fact) => Math.max(fromMs, fact.fromMs));
  return [...new Set([fromMs, ...times, toMs])].toSorted((a, b) => a - b);
}

export type Moment = { facts: Fact[]; snapshot: ClusterSnapshot; isInDataGap: boolean };

/** Returns null before the first readable frame. */
export async function momentAt(store: HistoryStore, cluster: string, atMs: number): Promise<Moment | null> {
  const facts = await unwrap(store.at(cluster, VIEW_KINDS, atMs));
  const decoded = decodeFacts(facts);
  if (decoded.frame === undefined) return null;
  const readings = readingsOf(await unwrap(store.samplesAt(cluster, atMs, MAX_SAMPLE_AGE_MS)));
  const snapshot = snapshotAt(decoded.frame, decoded, readings, [], RECORDING, { atMs, seenMs: atMs });
  return { facts, snapshot, isInDataGap: dataGapsOf(facts, []).some(isUnrecordedGap) };
}

/** Returns the same object if the snapshot already has its upgrade, or shows none. */
export function withInferredUpgrade(snapshot: ClusterSnapshot): ClusterSnapshot {
  if (snapshot.upgrade !== undefined) return snapshot;
  const decision = nextUpgrade(undefined, {
    snapshot,
    previous: () => undefined,
    currentVersion: ({ probe }) => (probe.state === 'answering' ? probe.version : null),
  });
  return decision === null ? snapshot : withUpgrade(snapshot, decision);
}
