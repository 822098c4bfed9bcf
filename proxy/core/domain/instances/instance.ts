import type { Instance } from '#core/wire/instance.ts';
import type { InstanceCounts } from '#core/wire/member-metrics.ts';

const COUNTED: ReadonlyMap<string, 'running' | 'stopped' | 'frozen' | 'error'> = new Map([
  ['Running', 'running'],
  ['Stopped', 'stopped'],
  ['Frozen', 'frozen'],
  ['Error', 'error'],
]);

/** The status that Rollcall gives to the instances of an unreachable member. */
export const UNKNOWN = 'Unknown';

const RUNNING: ReadonlySet<string> = new Set(['Running', 'Ready', 'Frozen', 'Freezing', 'Thawed']);
export const isRunningStatus = (status: string): boolean => RUNNING.has(status);

export const NO_INSTANCES: InstanceCounts = {
  running: 0,
  stopped: 0,
  frozen: 0,
  error: 0,
  other: 0,
  containers: 0,
  virtualMachines: 0,
};

export const compareInstances = (
  a: Pick<Instance, 'project' | 'name'>,
  b: Pick<Instance, 'project' | 'name'>,
): number => a.project.localeCompare(b.project) || a.name.localeCompare(b.name);

export function countByMember(instances: Iterable<Instance>): Map<string, InstanceCounts> {
  const counts = new Map<string, InstanceCounts>();
  for (const { location, status, type, lastKnown } of instances) {
    const count = counts.get(location) ?? { ...NO_INSTANCES };
    if (status === UNKNOWN) count.unknown = (count.unknown ?? 0) + 1;
    else count[COUNTED.get(status) ?? 'other'] += 1;
    if (lastKnown !== undefined)
      count.lastKnown = {
        running: (count.lastKnown?.running ?? 0) + Number(lastKnown.status === 'Running'),
        stopped: (count.lastKnown?.stopped ?? 0) + Number(lastKnown.status === 'Stopped'),
        atMs: Math.min(count.lastKnown?.atMs ?? Infinity, lastKnown.atMs),
      };
    count[type === 'virtual-machine' ? 'virtualMachines' : 'containers'] += 1;
    counts.set(location, count);
  }
  return counts;
}

export const totalInstances = ({ containers, virtualMachines }: InstanceCounts): number =>
  containers + virtualMachines;

/** The current addresses if they are known, and otherwise the configured ones. */
export const addressesOf = ({ currentAddresses, addresses = [] }: Instance): string[] =>
  currentAddresses?.values ?? addresses;

type InstanceName = Pick<Instance, 'project' | 'name'>;

/** `PROJECT/NAME`, which is unique because instance names contain no slash. */
export const instanceId = ({ project, name }: InstanceName): string => `${project}/${name}`;

/**
 * Formats an instance as `project/name`. The project is omitted if it is `default` and no instance in
 * `others` has the same name.
 */
export function instanceLabel({ project, name }: InstanceName, others: readonly InstanceName[] = []): string {
  const isUnique =
    project === 'default' && !others.some((each) => each.name === name && each.project !== project);
  return isUnique ? name : `${project}/${name}`;
}
