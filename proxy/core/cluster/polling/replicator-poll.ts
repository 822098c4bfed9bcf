/** Reads the replicators rarely, and after each of their events. */

import type { ReplicatorReading } from '#core/domain/instances/replicator.ts';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import {
  type ListedReplicator,
  REPLICATORS_EXTENSION,
  fetchIsStandby,
  fetchReplicators,
} from '#core/lxd/read/replicators.ts';
import type { Clock } from '#core/util/clock.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { ClusterSnapshot, Failure } from '#core/wire/snapshot.ts';
import { canServe } from '../state/can-serve.ts';
import type { MemberDetails } from '../state/member-details.ts';
import type { ReplicatorList } from '../state/replicators.ts';
import type { PollFailures } from './poll-failures.ts';
import { startSlowPoll } from './slow-poll.ts';

const EVERY_MS = 5 * MINUTE_MS;
/** The server sends a run's event before it saves the result, so the event alone does not reveal it. */
const WHILE_RUNNING_MS = 15 * SECOND_MS;
const MAX_INTERVAL_MS = 30 * MINUTE_MS;
const COST_SHARE = 0.01;
const DEADLINE_MS = 10 * SECOND_MS;

const STATES: Partial<Record<Failure['kind'], ReplicatorList['state']>> = {
  forbidden: 'refused',
  'not-found': 'unsupported',
  'not-implemented': 'unsupported',
};

type ReplicatorPollDeps = {
  client: Pick<LxdClient, 'get'>;
  details: Pick<MemberDetails, 'replicators'>;
  snapshot(): ClusterSnapshot;
  candidates(): readonly string[];
  extensions(): ReadonlySet<string> | null;
  failures: PollFailures;
  clock: Clock;
  signal: AbortSignal;
};

export type ReplicatorPoll = { reload(): void; onEvent(event: LifecycleEvent): void };

export function startReplicatorPoll(deps: ReplicatorPollDeps): ReplicatorPoll {
  const { client, details, failures, clock, signal } = deps;
  const { replicators } = details;
  const options = { deadlineMs: DEADLINE_MS, signal };

  const isRunning = (): boolean =>
    replicators.list.value.some(({ lastRunStatus }) => lastRunStatus === 'Running');

  /** `modes` has whether each project that could be read is in standby mode. */
  const complete = (listed: ListedReplicator, modes: ReadonlyMap<string, boolean>): ReplicatorReading => {
    const { name, project, schedule, lastRunAtMs } = listed;
    const before = replicators.list.value.find((each) => each.name === name && each.project === project);
    const isStandby = modes.get(project) ?? before?.isStandby ?? false;
    if (before === undefined) return { ...listed, isStandby, expectedSinceMs: lastRunAtMs ?? clock.nowMs() };
    const isUnchanged = before.schedule === schedule && before.isStandby === isStandby;
    return { ...listed, isStandby, expectedSinceMs: isUnchanged ? before.expectedSinceMs : clock.nowMs() };
  };

  const { refreshSoon } = startSlowPoll({
    everyMs: () => (isRunning() ? WHILE_RUNNING_MS : EVERY_MS),
    maxMs: () => MAX_INTERVAL_MS,
    costShare: COST_SHARE,
    ready: () => deps.extensions() !== null && canServe(deps.snapshot()),
    async run(isRoutine) {
      const [origin] = deps.candidates();
      if (deps.extensions()?.has(REPLICATORS_EXTENSION) !== true) {
        replicators.list = { state: 'unsupported', value: [] };
        return 0;
      }
      if (origin === undefined) return null;
      const response = await failures.watch('replicators', '', fetchReplicators(client, origin, options));
      const listed = response.ok ? response.value.value : [];
      const modes = new Map<string, boolean>();
      const awaitsResult = isRoutine && isRunning();
      for (const project of new Set(awaitsResult ? [] : listed.map((each) => each.project))) {
        const mode = await fetchIsStandby(client, origin, project, options);
        if (mode.ok) modes.set(project, mode.value.value);
      }
      const value = listed.map((each) => complete(each, modes));
      if (signal.aborted) return null;
      const state = response.ok ? 'ok' : (STATES[response.error.kind] ?? 'failed');
      replicators.list = { state, value: state === 'failed' ? replicators.list.value : value };
      if (state === 'failed') return null;
      return response.ok ? response.value.ms : 0;
    },
    onInterval: () => {},
    clock,
    // The request is too rare to need jitter.
    random: () => 0.5,
    signal,
  });
  return {
    reload: refreshSoon,
    onEvent({ action }) {
      if (action.startsWith('replicator-')) refreshSoon();
    },
  };
}
