import type { Instance } from '~wire/instance.ts';
import { compareNatural } from '../../lib/natural.ts';
import { type Filter, type Sort, type SortKey, filterRows, sortRows } from '../../lib/rows.ts';
import type { InstanceColumn } from '../../url/instances.ts';

export const kindOf = ({ type }: Pick<Instance, 'type'>): string =>
  type === 'virtual-machine' ? 'virtual machine' : type;

/** Whether the instance has been up since its last start. */
export const isUp = ({ status, lastUsedAtMs }: Pick<Instance, 'status' | 'lastUsedAtMs'>): boolean =>
  (status === 'Running' || status === 'Frozen') && lastUsedAtMs !== null;

const searchableFields = (instance: Instance): string[] => [
  instance.name,
  instance.location,
  instance.project,
  kindOf(instance),
  instance.status,
  instance.architecture,
  instance.description,
  ...instance.profiles,
  ...(instance.addresses ?? []),
];

export const filterInstances = (instances: readonly Instance[], filter: Filter): Instance[] =>
  filterRows(instances, filter, ({ status }) => [status], searchableFields);

const KEYS: Readonly<Record<InstanceColumn, (instance: Instance) => SortKey>> = {
  name: ({ name }) => name,
  member: ({ location }) => location,
  project: ({ project }) => project,
  type: kindOf,
  status: ({ status }) => status,
  address: ({ addresses: [first = null] = [] }) => first,
  started: ({ lastUsedAtMs }) => lastUsedAtMs,
  created: ({ createdAtMs }) => createdAtMs,
  architecture: ({ architecture }) => architecture,
  profiles: ({ profiles }) => profiles.join(', '),
  description: ({ description }) => description,
};

/** Ties are ordered by project and name. */
export function sortInstances(
  instances: readonly Instance[],
  { column, descending }: Sort<InstanceColumn>,
): Instance[] {
  const byName = instances.toSorted(
    (a, b) => compareNatural(a.project, b.project) || compareNatural(a.name, b.name),
  );
  return sortRows(byName, KEYS[column], descending);
}

/** Counts the instances per status, with the most frequent status first. */
export function countStatuses(instances: readonly Instance[]): [status: string, count: number][] {
  const counts = new Map<string, number>();
  for (const { status } of instances) counts.set(status, (counts.get(status) ?? 0) + 1);
  return [...counts].toSorted(([a, m], [b, n]) => n - m || compareNatural(a, b));
}
