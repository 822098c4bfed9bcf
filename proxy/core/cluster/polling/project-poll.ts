/**
 * Lists the projects while the server filters events by them. LXD resolves even a server-wide permission to the
 * projects that exist when a socket opens, so no event announces a new one (`eventsSocket` in lxd/events.go).
 */

import type { LxdClient } from '#core/lxd/client.ts';
import { mayBeCutShort } from '#core/lxd/read/omissions.ts';
import { NO_PROJECTS, fetchProjects } from '#core/lxd/read/projects.ts';
import type { Clock } from '#core/util/clock.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { PollFailures } from './poll-failures.ts';
import { type SlowPoll, startSlowPoll } from './slow-poll.ts';

const EVERY_MS = 10_000;
const MAX_INTERVAL_MS = 60_000;
/** LXD 6.9 needs 7 ms for the list. The interval holds up to 500 ms, which allows for a distant server. */
const COST_SHARE = 0.05;
const DEADLINE_MS = 5000;

export type ProjectPollDeps = {
  client: Pick<LxdClient, 'get'>;
  /** Returns null if no server is known to respond. */
  pickOrigin(): string | null;
  isNeeded(): boolean;
  onList(names: readonly string[]): void;
  failures: PollFailures;
  clock: Clock;
  signal: AbortSignal;
};

export type ProjectPoll = Pick<SlowPoll, 'refreshNow'> & {
  /** Polls at once for an instance of a new project, because a stop of a known instance needs its event. */
  onInstances(list: readonly InstanceRef[] | null): void;
};

export function startProjectPoll(deps: ProjectPollDeps): ProjectPoll {
  const { client, failures, clock, signal } = deps;
  const { refreshNow } = startSlowPoll({
    everyMs: () => EVERY_MS,
    maxMs: () => MAX_INTERVAL_MS,
    costShare: COST_SHARE,
    ready: () => deps.pickOrigin() !== null,
    async run() {
      const origin = deps.pickOrigin();
      if (origin === null || !deps.isNeeded()) {
        failures.retain('projects', () => false);
        return null;
      }
      const request = fetchProjects(client, origin, { deadlineMs: DEADLINE_MS, signal });
      const response = await failures.watch('projects', '', request);
      if (signal.aborted) return null;
      if (response.ok && !mayBeCutShort(response.value)) deps.onList(response.value.value);
      else if (!response.ok && response.error === NO_PROJECTS) deps.onList([]);
      return response.ok ? response.value.ms : null;
    },
    onInterval: () => {},
    clock,
    // The request is too cheap to need jitter.
    random: () => 0.5,
    signal,
  });
  let previous: readonly InstanceRef[] = [];
  let inUse = new Set<string>();
  return {
    refreshNow,
    onInstances(list) {
      if (list === null || list === previous) return;
      const before = inUse;
      previous = list;
      inUse = new Set(list.map(({ project }) => project));
      if ([...inUse].some((name) => !before.has(name))) refreshNow();
    },
  };
}
