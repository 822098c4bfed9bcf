/** The panel's instance names for a server or cluster that is entirely unreachable. */

import { useQuery } from '@tanstack/react-query';
import { isRunningStatus } from '~domain/instances/instance.ts';
import type { InstanceGroup } from '~wire/account.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import { instanceStatesQuery } from '../members/instance-states.ts';

/** Returns the instances that a problem affects. The briefing has none for an outage, so those last seen running are added. */
export function useAffected(
  cluster: string,
  item: BriefingItem | undefined,
  namesLastRunning: boolean,
): InstanceGroup[] {
  const enabled = namesLastRunning && item?.standing?.outage === 'unreachable' && item.instances.length === 0;
  const { data } = useQuery({ ...instanceStatesQuery(cluster), enabled });
  if (!enabled) return item?.instances ?? [];
  const instances = (data?.value ?? [])
    .filter(({ status, lastKnown }) => isRunningStatus(lastKnown?.status ?? status))
    .map(({ project, name }) => ({ project, name }));
  const span = { startedAtMs: item.sinceMs ?? 0, witnessed: item.witnessed !== false, endedAtMs: null };
  return instances.length === 0
    ? []
    : [{ ...span, state: 'unknown', member: null, instances, count: instances.length }];
}
