/** Decides when to poll the member list and probe the members, and backs off while the cluster is unreachable. */

import { anyServerResponds } from '#core/domain/database/reachability.ts';
import { type Clock, isWithin } from '#core/util/clock.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { PolledClusterInfo } from '../state/snapshot.ts';
import { pollDelayMs, alignDelay, probeDelayMs } from './backoff.ts';
import type { Spacing } from './spacing.ts';

/**
 * Minimum time between early polls, so that a burst of events, as during an evacuation, does not cause a
 * burst of polls.
 */
export const MIN_REFRESH_GAP_MS = 500;
/**
 * Once this fraction of the probe interval has passed, probes start together with the next poll, so that both
 * results are published in one snapshot.
 */
const PROBE_DUE_FRACTION = 0.9;

/**
 * The result of one poll. `doubtful` means that the response may be stale, so an immediate retry may get a
 * better one.
 */
export type PollOutcome = 'unanswered' | 'doubtful' | 'done';

export type PollSchedulerDeps = {
  cluster: PolledClusterInfo;
  snapshot(): ClusterSnapshot;
  /** Called on every timer tick, even if the previous poll is still in flight. */
  onTick(): void;
  pollMemberList(): Promise<PollOutcome>;
  /** Called after each poll with the members as they were before it. */
  onPolled(before: readonly Member[]): void;
  probeAll(): void;
  spacing: Spacing;
  clock: Clock;
  random(): number;
  signal: AbortSignal;
};

export type PollScheduler = {
  start(): void;
  /** Polls ahead of schedule. If a poll is in flight, the next one starts after it. */
  refreshSoon(): void;
  /** Ends any backoff after a member has responded. */
  onResponse(): void;
  /** Resets the backoff, polls early and probes now. */
  retryNow(): void;
  stop(): void;
};

export function createPollScheduler(deps: PollSchedulerDeps): PollScheduler {
  const { cluster, snapshot, clock, random, signal } = deps;
  const now = clock.nowMs;
  /** The number of consecutive polls during which neither the poll nor any probe got a response. */
  let failedPolls = 0;
  let isInFlight = false;
  let isRefreshQueued = false;
  let polledAtMs = 0;
  let probedAtMs = 0;
  let cancelPoll = (): void => {};
  let cancelProbes = (): void => {};

  const poll = async (): Promise<void> => {
    if (isInFlight) return;
    isInFlight = true;
    const before = snapshot().members;
    const outcome = await deps.pollMemberList();
    isInFlight = false;
    if (signal.aborted) return;
    if (outcome === 'unanswered' && !anyServerResponds(snapshot(), now())) failedPolls += 1;
    if (outcome === 'doubtful' || isRefreshQueued) refreshSoon();
    deps.onPolled(before);
  };

  const tick = (): void => {
    cancelPoll();
    polledAtMs = now();
    deps.onTick();
    // Probes start first, so that the poll can reuse one of their responses.
    if (!isWithin(clock, probedAtMs, PROBE_DUE_FRACTION * cluster.probeIntervalMs)) probe();
    void poll();
    const delayMs = pollDelayMs(cluster.rollCallIntervalMs, failedPolls, random());
    cancelPoll = clock.setTimeout(tick, alignDelay(delayMs, cluster.rollCallIntervalMs, now()));
  };

  const probe = (): void => {
    cancelProbes();
    probedAtMs = now();
    deps.probeAll();
    cancelProbes = clock.setTimeout(probe, probeDelayMs(cluster.probeIntervalMs, failedPolls));
  };

  const refreshSoon = (): void => {
    isRefreshQueued = isInFlight;
    if (signal.aborted || isInFlight) return;
    cancelPoll();
    // Clamp to 0: a clock that was set backwards must not delay the poll.
    const elapsedMs = Math.max(0, now() - polledAtMs);
    cancelPoll = clock.setTimeout(tick, Math.max(0, MIN_REFRESH_GAP_MS - elapsedMs));
  };

  const retryNow = (): void => {
    failedPolls = 0;
    refreshSoon();
    probe();
  };

  return {
    start() {
      void deps.spacing().then(() => {
        if (!signal.aborted) tick();
      });
      probe();
    },
    refreshSoon,
    onResponse() {
      if (failedPolls > 0 && !signal.aborted) retryNow();
    },
    retryNow,
    stop() {
      cancelPoll();
      cancelProbes();
    },
  };
}
