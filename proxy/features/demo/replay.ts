/** Runs the passes that follow a poll over the demo's story, so that its conclusions are Rollcall's own. */

import { createConclusion } from '#core/cluster/conclude.ts';
import { createInstances } from '#core/cluster/state/instances.ts';
import { createMaintenanceTracker } from '#core/cluster/state/maintenance-tracker.ts';
import { trackInstanceStates } from '#core/cluster/transitions/instance-tracker.ts';
import type { ObservedSnapshot } from '#core/domain/instances/instance-evidence.ts';
import type { InstanceRecord } from '#core/domain/instances/interruption.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import { UNEXPECTED_STOP, WATCH_ALL } from './story.ts';
import type { DemoClusterState, DemoTimeline } from './timeline.ts';

export type Replay = {
  /** Takes the states in the order of time, each with the events since the previous one. */
  conclude(state: DemoClusterState, events: readonly LifecycleEvent[]): ObservedSnapshot;
  records(): readonly InstanceRecord[];
};

/** The story has every list at once, so requests for further readings need no answer. */
const ignore = (): void => {};

export function createReplay(past: DemoTimeline): Replay {
  let current = past.at(past.firstMs);
  const { snapshot: first } = current;
  const instances = createInstances();
  const states = trackInstanceStates({
    first,
    instances,
    isListed: () => true,
    now: () => current.snapshot.observedAtMs,
    operations: () => [],
    read: ignore,
    readStartError: async () => null,
  });
  const maintenance = createMaintenanceTracker({
    members: [],
    refreshMembers: ignore,
    refreshInstances: ignore,
  });
  const names = new Map(first.members.map(({ url, server_name }) => [url, server_name]));
  const readAtMs = (): number =>
    current.snapshot.rings.instances.observedAtMs ?? current.snapshot.observedAtMs;
  const conclude = createConclusion({
    first,
    wasKilled: false,
    maintenance,
    runs: ({ actions = [] }) => actions,
    instances,
    instancesRequestedAtMs: readAtMs,
    states,
    serverOf: (url) =>
      current.detail(names.get(url) ?? '')?.server ?? { part: first.parts.server, value: null },
    watch: () => WATCH_ALL,
    dismissed: () => new Map(),
    lastOomKillAtMs: ({ name }) => (name === UNEXPECTED_STOP.name ? past.unexpectedStop.fromMs : null),
    // The story states the conditions and has no sensors.
    conditions: (snapshot) => snapshot,
    readings: [],
  });

  return {
    records: instances.records,
    conclude(state, events) {
      current = state;
      for (const event of events) states.onEvent(event, event.atMs);
      instances.replace(state.instances, readAtMs());
      return conclude(state.snapshot, events);
    },
  };
}
