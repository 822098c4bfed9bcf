/**
 * Has the events before each failure ready for its messages. On a busy site, the live events cover only minutes, so
 * the history is read in the background while the problem waits for its delay. Nothing waits for that read.
 */

import type { FastifyBaseLogger } from 'fastify';
import { PROFILE_UPDATED } from '#core/domain/edits/edit-events.ts';
import { isOwnFailure, recentFromMs } from '#core/domain/edits/failures.ts';
import { type EditEvidence, instanceIdOf, isEvidence } from '#core/domain/edits/latest-edit.ts';
import { isResourceEdit } from '#core/domain/edits/resource-events.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { instanceRefOf } from '#core/domain/problems/kind.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { AccountProblem } from '#core/wire/account.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import { toAccountProblem } from '../model/tracked-account.ts';

export type RecentEdits = {
  /** Starts to read the history for new failures, and forgets those that are over. Returns at once. */
  prepare(cluster: string, problems: readonly TrackedProblem[]): void;
  evidenceOf(cluster: string): EditEvidence;
};

type EditedCluster = {
  key: string;
  view(): { events: readonly LifecycleEvent[] };
  members: { instances: { annotated(): EditEvidence['instances'] | null } };
  history: Pick<HistoryReader, 'occurrences'>;
};

export type RecentEditsDeps = {
  clusters: { all(): readonly EditedCluster[] };
  log: Pick<FastifyBaseLogger, 'warn'>;
  now(): number;
};

/** The failures that began together share one read. */
type HistoryRead = { atMs: number; events: readonly LifecycleEvent[] };

/** The limits of the lead-up. Other calls of the store take their turn between the pages. */
const PAGES = { size: 1000, max: 10 };

const failureId = ({ key, startedAtMs }: AccountProblem): string => `${key} ${startedAtMs}`;

async function readEvents(
  history: EditedCluster['history'],
  failures: readonly AccountProblem[],
  nowMs: number,
): Promise<LifecycleEvent[]> {
  const ids = new Set<string | null>(failures.map((each) => instanceId(instanceRefOf(each))));
  const isWanted = (event: LifecycleEvent): boolean =>
    event.action === PROFILE_UPDATED ||
    isResourceEdit(event) ||
    (isEvidence(event) && ids.has(instanceIdOf(event)));
  const fromMs = Math.min(...failures.map(recentFromMs));
  // A profile's event can follow the failure. After a restart, the failure can be days old.
  const toMs = Math.min(nowMs, Math.max(...failures.map(({ startedAtMs }) => startedAtMs)) + HOUR_MS);
  const events: LifecycleEvent[] = [];
  let cursor: string | undefined;
  for (let pages = 0; pages < PAGES.max; pages += 1) {
    const { items, next } = await unwrap(
      history.occurrences({ fromMs, toMs, kinds: ['lifecycle'], limit: PAGES.size, cursor }),
    );
    events.push(...items.flatMap((each) => (each.kind === 'lifecycle' ? each.event : [])).filter(isWanted));
    if (next === null) break;
    cursor = next;
  }
  return events;
}

export function createRecentEdits({ clusters, log, now }: RecentEditsDeps): RecentEdits {
  const readsByCluster = new Map<string, Map<string, HistoryRead>>();
  /** One read at a time, so that a store that hangs does not collect them. */
  const reading = new Set<string>();
  const clusterOf = (key: string): EditedCluster | undefined =>
    clusters.all().find((each) => each.key === key);

  const startRead = (
    { key, history }: EditedCluster,
    failures: readonly AccountProblem[],
    reads: Map<string, HistoryRead>,
  ): void => {
    const atMs = now();
    const keep = (eventsOf: (id: string) => HistoryRead['events']): void => {
      for (const id of failures.map(failureId)) reads.set(id, { atMs, events: eventsOf(id) });
    };
    reading.add(key);
    void readEvents(history, failures, atMs)
      .then((events) => keep(() => events))
      .catch((error: unknown) => {
        keep((id) => reads.get(id)?.events ?? []);
        const reason = error instanceof Error ? error.message : String(error);
        log.warn({ cluster: key, reason }, 'failed to read recent edits: alerts may omit them');
      })
      .finally(() => reading.delete(key));
  };

  return {
    prepare(key, problems) {
      const failures = problems.flatMap(toAccountProblem).filter(isOwnFailure);
      if (failures.length === 0) return void readsByCluster.delete(key);
      const reads = readsByCluster.getOrInsertComputed(key, () => new Map());
      const current = new Set(failures.map(failureId));
      for (const id of reads.keys()) if (!current.has(id)) reads.delete(id);

      const cluster = clusterOf(key);
      if (cluster === undefined || reading.has(key)) return;
      const oldestLive = cluster.view().events.at(-1);
      const waiting = new Set(problems.filter(({ isOpen }) => !isOpen).map((each) => each.key));
      const due = failures.filter((failure) => {
        const read = reads.get(failureId(failure));
        if (read === undefined) return true;
        // The edit of a large profile replaces all live events, including some that the read was too early for.
        return waiting.has(failure.key) && oldestLive !== undefined && oldestLive.atMs > read.atMs;
      });
      if (due.length > 0) startRead(cluster, due, reads);
    },
    evidenceOf(key) {
      const cluster = clusterOf(key);
      const live = cluster?.view().events ?? [];
      const oldestLive = live.at(-1);
      const stored = new Set([...(readsByCluster.get(key)?.values() ?? [])].map(({ events }) => events));
      // A live event can have been completed since the read.
      const older = [...stored].flat().filter(({ atMs }) => !oldestLive || atMs <= oldestLive.atMs);
      return {
        events: [...older, ...live.toReversed()],
        instances: cluster?.members.instances.annotated() ?? [],
      };
    },
  };
}
