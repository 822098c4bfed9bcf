import { useQueries } from '@tanstack/react-query';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { isRunningStatus } from '~domain/instances/instance.ts';
import { MAX_DETAILED_MEMBERS } from '~domain/trend-ranges.ts';
import type { InstanceStates } from '~wire/instance-states.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import { instanceStatesQuery } from './instance-states.ts';

/** With more, a tile could name only a small part of its instances. */
const MAX_PER_MEMBER = 24;

function hasRoomForNames({ members }: ClusterSnapshot): boolean {
  const most = Math.max(
    0,
    ...members.map(({ vitals }) => (vitals.instances?.running ?? 0) + (vitals.instances?.unknown ?? 0)),
  );
  return members.length <= MAX_DETAILED_MEMBERS && most > 0 && most <= MAX_PER_MEMBER;
}

type Listed = NonNullable<InstanceStates['value']>[number];

/** `lastRunning` adds the instances that were running when their state became unknown. */
type RunningNames = Record<'running' | 'lastRunning', ReadonlyMap<string, string[]>>;

function namesByMember(instances: readonly Listed[]): Map<string, string[]> {
  const byMember = Map.groupBy(instances, ({ location }) => location);
  return new Map(
    [...byMember].map(([member, all]) => [member, all.map(qualifiedName).toSorted(compareNatural)]),
  );
}

/**
 * Returns the names of the running instances by member, for each snapshot. A map is empty if the names are not
 * loaded or would not fit.
 */
export function useRunningNames(snapshots: readonly ClusterSnapshot[], isWanted: boolean): RunningNames[] {
  const queries = snapshots.map((snapshot) => ({
    ...instanceStatesQuery(snapshot.cluster.key),
    enabled: isWanted && hasRoomForNames(snapshot),
  }));
  return useQueries({ queries }).map(({ data, isError, isEnabled }) => {
    const all = (isEnabled && !isError && data?.value) || [];
    return {
      running: namesByMember(all.filter(({ status }) => status === 'Running')),
      lastRunning: namesByMember(
        all.filter(({ status, lastKnown }) => isRunningStatus(lastKnown?.status ?? status)),
      ),
    };
  });
}
