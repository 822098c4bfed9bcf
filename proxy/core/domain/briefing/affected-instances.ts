/** Sorts the instances that a problem affects into labeled lists, for the band and the wall. */

import type { InstanceGroup } from '../../wire/account.ts';
import type { InstanceRef } from '../../wire/instance-problem.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import type { StatusShapeKind } from '../members/member-status.ts';

export type ProjectCount = { project: string; count: number };

export type AffectedList = {
  state: InstanceGroup['state'];
  label: string;
  shape: StatusShapeKind;
  /** `to` is the member that has taken the instance over. */
  instances: (InstanceRef & { to: string | undefined })[];
  /** Includes the instances whose names are not recorded. */
  total: number;
  /** The same instances by project, largest first. */
  projects: ProjectCount[];
};

/** Worst first. */
const LISTS: readonly Pick<AffectedList, 'state' | 'label' | 'shape'>[] = [
  { state: 'down', label: 'Down', shape: 'offline' },
  { state: 'stopping', label: 'Stopping', shape: 'attention' },
  { state: 'unknown', label: 'State unknown', shape: 'unknown' },
  { state: 'dependent', label: 'Used by', shape: 'attention' },
  { state: 'probably-running', label: 'Probably running', shape: 'unknown' },
  { state: 'moved', label: 'Restarted elsewhere', shape: 'online' },
  { state: 'restarted', label: 'Running again', shape: 'online' },
];

export function affectedLists(groups: readonly InstanceGroup[]): AffectedList[] {
  const seen = new Set<string>();
  return LISTS.flatMap((list) => {
    const own = groups.filter(({ state }) => state === list.state);
    // An instance that has recovered and failed again is only listed as down.
    const instances = own
      .flatMap((group) => group.instances.map((each) => ({ ...each, to: group.to })))
      .filter((each) => !seen.has(qualifiedName(each)) && seen.add(qualifiedName(each)))
      .toSorted((a, b) => qualifiedName(a).localeCompare(qualifiedName(b), 'en', { numeric: true }));
    const total = own.reduce((sum, group) => sum + group.count - group.instances.length, instances.length);
    const projects = [...Map.groupBy(instances, ({ project }) => project)]
      .map(([project, { length }]) => ({ project, count: length }))
      .toSorted((a, b) => b.count - a.count);
    return total === 0 ? [] : { ...list, instances, total, projects };
  });
}
