/** Counts the instances that have reached their planned outcome, by polling a few of the remaining ones at a time. */

import type { Acting } from './acting.ts';
import {
  type InstanceState,
  type InstanceStates,
  type TrackedInstance,
  countedInstances,
  hasReachedOutcome,
  indexStates,
} from './tracked-instances.ts';

const BATCH_SIZE = 10;
/** The maximum fraction of time spent polling instances. */
const DUTY_CYCLE = 0.25;

type CounterDeps = {
  plan: readonly TrackedInstance[];
  acting(): Pick<Acting, 'instance'> | null;
  now(): number;
  onCount(done: number, total: number): void;
};

export type Counter = {
  lastSeen: InstanceStates;
  /**
   * Polls the next batch of instances. Does nothing if a poll is in progress or the last one was too recent.
   */
  poll(): void;
};

export function createCounter({ plan, acting, now, onCount }: CounterDeps): Counter {
  const lastSeen = new Map<string, InstanceState>();
  let remaining = countedInstances(plan);
  const total = remaining.length;
  let nextPollAtMs = 0;
  const pollBatch = async (client: Pick<Acting, 'instance'>): Promise<void> => {
    const startedAtMs = now();
    nextPollAtMs = Number.POSITIVE_INFINITY;
    for (const planned of remaining.slice(0, BATCH_SIZE)) {
      const response = await client.instance(planned);
      const isKnown = response.ok || response.error.kind === 'not-found';
      const states = indexStates(response.ok ? [response.value] : []);
      for (const [key, state] of states) lastSeen.set(key, state);
      remaining = remaining.filter((other) => other !== planned);
      if (!isKnown || !hasReachedOutcome(planned, states)) remaining.push(planned);
      // Stop the batch early, because each request for an instance on an unreachable member takes 10 s.
      if (!isKnown) break;
    }
    nextPollAtMs = startedAtMs + (now() - startedAtMs) / DUTY_CYCLE;
    onCount(total - remaining.length, total);
  };
  return {
    lastSeen,
    poll() {
      const client = acting();
      if (remaining.length > 0 && client !== null && now() >= nextPollAtMs) void pollBatch(client);
    },
  };
}
