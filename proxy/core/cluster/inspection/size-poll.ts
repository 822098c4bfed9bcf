/**
 * Reads the sizes of stopped instances. They show no problem, so they have a budget of their own and never delay the
 * reads that do.
 */

import { INSPECTION_DEADLINE_MS } from '#core/domain/server-timings.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import { fetchInstanceState } from '#core/lxd/read/inspection.ts';
import type { Clock } from '#core/util/clock.ts';
import { type Target, applyDevices } from './target.ts';

/** The fraction of one core per member. */
const COST_SHARE = 0.001;
const MIN_SPACING_MS = 500;
/** An idle poll saves up this much of its budget, so that a small cluster is read at once. */
const BURST_MS = 5 * MINUTE_MS;
/** The server keeps working on a late request, and a member gets only a few of those from all polls together. */
const PAUSE_AFTER_TIMEOUT_MS = HOUR_MS;

export type SizePollDeps = {
  client: Pick<LxdClient, 'get'>;
  targets: ReadonlyMap<string, Target>;
  /** Returns undefined while the instance must not be read. */
  originOf(target: Target): string | undefined;
  countMembers(): number;
  onChange(): void;
  clock: Clock;
  signal: AbortSignal;
};

/** The returned function starts the reads that are due. */
export function createSizePoll(deps: SizePollDeps): () => void {
  const { client, targets, clock, signal } = deps;
  const now = clock.nowMs;
  let readyAtMs = 0;
  let isRunning = false;

  /** Returns the read that has been due the longest, so that a large cluster is read in turn. */
  const nextRead = (): { target: Target; origin: string } | undefined => {
    let next: ReturnType<typeof nextRead>;
    let earliestMs = now();
    for (const target of targets.values()) {
      const isDue = target.instance.status === 'Stopped' && target.sizeDueMs < earliestMs;
      const origin = isDue ? deps.originOf(target) : undefined;
      if (origin !== undefined) [next, earliestMs] = [{ target, origin }, target.sizeDueMs];
    }
    return next;
  };

  const readDue = async (): Promise<void> => {
    isRunning = true;
    // The upper bound keeps a clock that was set back from stopping the poll.
    readyAtMs = Math.min(Math.max(readyAtMs, now() - BURST_MS), now() + PAUSE_AFTER_TIMEOUT_MS);
    while (readyAtMs <= now()) {
      const read = nextRead();
      if (read === undefined) break;
      const [{ target, origin }, startedAtMs] = [read, now()];
      const options = { deadlineMs: INSPECTION_DEADLINE_MS, signal };
      const response = await fetchInstanceState(client, origin, target.instance, options);
      if (signal.aborted) return;
      applyDevices(target, response.ok ? response.value.value : null, now());
      const affordableMs = (now() - startedAtMs) / (COST_SHARE * Math.max(1, deps.countMembers()));
      readyAtMs += Math.max(MIN_SPACING_MS, affordableMs);
      if (!response.ok && response.error.kind === 'timeout') readyAtMs = now() + PAUSE_AFTER_TIMEOUT_MS;
      deps.onChange();
    }
    isRunning = false;
  };

  return () => {
    if (!isRunning) void readDue();
  };
}
