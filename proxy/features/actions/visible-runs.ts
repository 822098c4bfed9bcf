/** Selects the runs that appear in `snapshot.actions`. */

import { isDeepStrictEqual } from 'node:util';
import type { Cluster } from '#core/cluster/cluster.ts';
import { memberOfAction } from '#core/domain/activity/action.ts';
import { HOUR_MS, SECOND_MS } from '#core/domain/time.ts';
import type { ActionRun } from '#core/wire/action.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { StoredRun } from './stored-run.ts';

const RESULT_VISIBLE_MS = 30 * SECOND_MS;
const FAILURE_VISIBLE_MS = HOUR_MS;

/** Whether the server rejected the first request, in which case the cluster is unchanged. */
const wasRejected = ({ state, operation }: ActionRun): boolean => state === 'failed' && operation === null;

/** Whether the run failed in a way that may have left the member partly evacuated. */
const needsRecovery = (run: ActionRun): boolean =>
  (run.action.kind === 'evacuate' || run.action.kind === 'move-back') &&
  run.state !== 'done' &&
  !wasRejected(run);

/** `runs` must contain only the runs of `cluster`, newest first. */
export type PublishRuns = (
  cluster: Pick<Cluster, 'view' | 'showActions'>,
  runs: readonly StoredRun[],
) => void;

/** Returns a function that publishes the visible runs to the cluster's snapshot whenever they change. */
export function createRunPublisher(now: () => number): PublishRuns {
  const createdAtMs = now();
  const published = new WeakMap<object, readonly ActionRun[]>();
  /** Failed runs whose member has since changed status. They stay hidden even if the status changes back. */
  const outdated = new WeakSet<StoredRun>();

  const isVisible = (stored: StoredRun, all: readonly StoredRun[], snapshot: ClusterSnapshot): boolean => {
    const { run } = stored;
    if (run.endedAtMs === null) return true;
    const ageMs = now() - run.endedAtMs;
    if (ageMs < RESULT_VISIBLE_MS && run.endedAtMs >= createdAtMs) return true;
    if (!needsRecovery(run) || ageMs >= FAILURE_VISIBLE_MS) return false;
    if (hasStatusChanged(stored, snapshot)) outdated.add(stored);
    return !outdated.has(stored) && !all.some((other) => supersedes(other.run, run));
  };

  return (cluster, runs) => {
    const { snapshot } = cluster.view();
    const visible = runs.filter((stored) => isVisible(stored, runs, snapshot)).map(({ run }) => run);
    const previous = published.get(cluster) ?? [];
    if (isDeepStrictEqual(visible, previous)) return;
    published.set(cluster, visible);
    cluster.showActions(visible);
  };
}

/** A later run on the same member replaces an earlier one, but only after the server has accepted it. */
const supersedes = (later: ActionRun, run: ActionRun): boolean =>
  later.startedAtMs > run.startedAtMs &&
  memberOfAction(later.action) === memberOfAction(run.action) &&
  (later.operation !== null || later.state === 'done');

function hasStatusChanged({ run, memberStatus }: StoredRun, { members, parts }: ClusterSnapshot): boolean {
  // A member list that was restored from history, or fetched before the run ended, may be out of date.
  const isCurrent = parts.members.status === 'ok' && (parts.members.observedAtMs ?? 0) > (run.endedAtMs ?? 0);
  if (memberStatus === null || !isCurrent) return false;
  const name = memberOfAction(run.action);
  return members.find(({ server_name }) => server_name === name)?.status !== memberStatus;
}
