/** Sorts the instances that a problem affects into labeled lists, for the band and the wall. */

import type { InstanceGroup, ProjectCount } from '#core/wire/account.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import {
  MAX_INSTANCE_NAMES,
  projectsOf,
  tally,
  watchedIn,
  withoutInstances,
} from '../account/instance-groups.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import type { StatusShapeKind } from '../members/member-status.ts';

export type { ProjectCount };

export type AffectedList = {
  state: InstanceGroup['state'];
  label: string;
  shape: StatusShapeKind;
  /** Of a long list, the watched ones come first. `to` is the member that has taken the instance over. */
  instances: (InstanceRef & { to: string | undefined })[];
  /** Includes the instances whose names are not recorded. */
  total: number;
  /** The same instances by project, largest first. Only `total` includes those whose project is not recorded. */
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
    // An instance that has recovered and failed again is only listed as down.
    const own = groups
      .filter(({ state }) => state === list.state)
      .flatMap((each) => withoutInstances(each, seen));
    const { total } = tally(own);
    const first = total > MAX_INSTANCE_NAMES ? watchedIn(own) : new Set<string>();
    const rankOf = (each: InstanceRef): number => Number(!first.has(qualifiedName(each)));
    const instances = own
      .flatMap(({ instances: listed, to }) => listed.map(({ project, name }) => ({ project, name, to })))
      .filter((each) => !seen.has(qualifiedName(each)) && seen.add(qualifiedName(each)))
      .toSorted(
        (a, b) =>
          rankOf(a) - rankOf(b) || qualifiedName(a).localeCompare(qualifiedName(b), 'en', { numeric: true }),
      );
    return total === 0 ? [] : { ...list, instances, total, projects: projectsOf(own) };
  });
}
