/** Runs the passes that follow a poll over the demo's story, so that its conclusions are Rollcall's own. */
import { createInstances } from '../../core/cluster/state/instances.ts';
import { createMaintenanceTracker } from '../../core/cluster/state/maintenance-tracker.ts';
import { trackDisruptions } from '../../core/cluster/transitions/disruptions.ts';
import { deriveInstanceFindings } from '../../core/cluster/transitions/instance-findings.ts';
import { trackInstanceStates } from '../../core/cluster/transitions/instance-tracker.ts';
import { batchReboots } from '../../core/cluster/transitions/reboot-batches.ts';
import type { ObservedSnapshot } from '../../core/domain/instances/instance-evidence.ts';
import type { InstanceRecord } from '../../core/domain/instances/interruption.ts';
import type { LifecycleEvent } from '../../core/wire/event.ts';
import { UNEXPECTED_STOP } from './story.ts';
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
  const dismissed = (): ReadonlyMap<string, string | null> => new Map();
  const instances = createInstances();
  const states = trackInstanceStates({
    first,
    instances,
    isListed: () => true,
    now: () => current.snapshot.observedAtMs,
    operations: () => [],
    read: ignore,
  });
  const maintenance = createMaintenanceTracker({
    members: [],
    refreshMembers: ignore,
    refreshInstances: ignore,
  });
  const names = new Map(first.members.map(({ url, server_name }) => [url, server_name]));
  const withDisruptions = trackDisruptions({
    first,
    wasKilled: false,
    serverOf: (url) =>
      current.detail(names.get(url) ?? '')?.server ?? { part: first.parts.server, value: null },
    startupOf: states.startupOf,
    dismissed,
  });
  const withFindings = deriveInstanceFindings({
    first,
    states,
    instances,
    watch: () => undefined,
    dismissed,
    lastOomKillAtMs: ({ name }) => (name === UNEXPECTED_STOP.name ? past.unexpectedStop.fromMs : null),
  });
  const withReboots = batchReboots(first, instances.records);

  return {
    records: instances.records,
    conclude(state, events) {
      current = state;
      const { snapshot } = state;
      const readAtMs = snapshot.rings.instances.observedAtMs ?? snapshot.observedAtMs;
      for (const event of events) states.onEvent(event, event.atMs);
      instances.replace(state.instances, readAtMs);
      const observed = maintenance.apply({
        snapshot,
        runs: snapshot.actions ?? [],
        instances: state.instances,
        instancesRequestedAtMs: readAtMs,
      });
      return withReboots(withFindings(withDisruptions(observed, events)));
    },
  };
}
