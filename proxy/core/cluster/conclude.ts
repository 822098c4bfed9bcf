/**
 * The whole decision about what is wrong, in order: the concluding passes, the problem tracker and the comparison
 * with the previous snapshot. Polling and the demo both run it.
 */

import { trackProblems } from '#core/domain/problems/tracker.ts';
import { type TimedVerdict, diff, timedVerdictOf } from '../domain/activity/diff.ts';
import type { ObservedSnapshot } from '../domain/instances/instance-evidence.ts';
import type { ActionRun } from '../wire/action.ts';
import type { ClusterSnapshot } from '../wire/snapshot.ts';
import type { Pass } from './polling/snapshot-publisher.ts';
import type { MaintenanceTracker } from './state/maintenance-tracker.ts';
import { type DisruptionsDeps, trackDisruptions } from './transitions/disruptions.ts';
import { type InstanceFindingsDeps, deriveInstanceFindings } from './transitions/instance-findings.ts';
import { batchReboots } from './transitions/reboot-batches.ts';
import { trackRemovals } from './transitions/removals.ts';
import { trackUpgrade } from './transitions/upgrades.ts';

export type ConclusionDeps = DisruptionsDeps &
  InstanceFindingsDeps & {
    maintenance: Pick<MaintenanceTracker, 'apply'>;
    runs(snapshot: ClusterSnapshot): readonly ActionRun[];
    instancesRequestedAtMs(): number | null;
    /** Adds each member's condition. */
    conditions: Pass;
    /** Adds what sensors and further requests have measured. */
    readings: readonly Pass[];
  };

/** Step 1: says what happened to each member and instance. Each pass may use the results of those above it. */
export function createConclusion(deps: ConclusionDeps): Pass {
  const { first, instances, maintenance } = deps;
  const passes: readonly Pass[] = [
    (snapshot) =>
      maintenance.apply({
        snapshot,
        runs: deps.runs(snapshot),
        instances: instances.list(),
        instancesRequestedAtMs: deps.instancesRequestedAtMs(),
      }),
    deps.conditions,
    trackDisruptions(deps),
    deriveInstanceFindings(deps),
    batchReboots(first, instances.records),
    ...deps.readings,
    trackUpgrade(deps),
    trackRemovals(instances),
  ];
  return (observed, events) => passes.reduce((snapshot, pass) => pass(snapshot, events), observed);
}

export type Previous = {
  snapshot: ClusterSnapshot;
  /** The snapshot from which the tracker continues. It differs from `snapshot` after a clock jump. */
  tracked: ClusterSnapshot;
  verdict: TimedVerdict | null;
};

/** A clock jump moves every boot time, which must not look like a reboot. */
function withTrackedHosts({ snapshot, tracked }: Previous): ClusterSnapshot {
  if (snapshot === tracked) return snapshot;
  const hosts = new Map(tracked.members.map(({ url, host }) => [url, host]));
  const members = snapshot.members.map((member) => {
    const host = hosts.get(member.url);
    return host === undefined ? member : { ...member, host };
  });
  return { ...snapshot, members };
}

/** Steps 2 and 3: turns the conclusions into problems, and lists what has changed. */
export function judge(
  previous: Previous,
  concluded: ObservedSnapshot,
): { snapshot: ClusterSnapshot; verdict: TimedVerdict | null; changes: ReturnType<typeof diff> } {
  const snapshot = trackProblems(previous.tracked, concluded);
  const verdict = timedVerdictOf(snapshot);
  return {
    snapshot,
    verdict,
    changes: diff(withTrackedHosts(previous), snapshot, previous.verdict, verdict),
  };
}
