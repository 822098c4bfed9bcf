/** The instances of a cluster: the last fetched list, updated by later events. */
import type { Instance } from '../../wire/instance.ts';
import { NO_INSTANCES, compareInstances, countByMember } from '../../domain/instance.ts';
import type { InstanceCounts } from '../../wire/member-metrics.ts';

const keyOf = ({ project, name }: Pick<Instance, 'project' | 'name'>): string =>
  JSON.stringify([project, name]);

export type Instances = {
  replace(list: readonly Instance[]): void;
  /** Adds or updates an instance. */
  put(instance: Instance): void;
  remove(instance: Pick<Instance, 'project' | 'name'>): void;
  /** Returns the instances on one member, sorted by project and name. */
  on(member: string): Instance[];
  /** Null if the list has not been loaded. */
  all(): Iterable<Instance> | null;
  /** Like `all`, but returns the same array until an instance changes. */
  list(): readonly Instance[] | null;
  /** Null if the list has not been loaded. */
  counts(member: string): InstanceCounts | null;
  clear(): void;
};

export function createInstances(): Instances {
  let byKey: Map<string, Instance> | null = null;
  /**
   * Instance counts by member. They are computed lazily and cached, because counting scans thousands of
   * instances.
   */
  let counted: Map<string, InstanceCounts> | null = null;
  let listed: readonly Instance[] | null = null;
  /**
   * The last array passed to `replace`, or null after any later change. It detects an unchanged response,
   * which is parsed to the same array.
   */
  let given: readonly Instance[] | null = null;
  const changed = (): void => {
    [counted, listed, given] = [null, null, null];
  };
  return {
    replace(list) {
      if (list === given) return;
      byKey = new Map(list.map((instance) => [keyOf(instance), instance]));
      changed();
      given = list;
    },
    put(instance) {
      byKey?.set(keyOf(instance), instance);
      changed();
    },
    remove(instance) {
      byKey?.delete(keyOf(instance));
      changed();
    },
    on: (member) =>
      [...(byKey?.values() ?? [])].filter(({ location }) => location === member).toSorted(compareInstances),
    all: () => byKey?.values() ?? null,
    list: () => (listed ??= byKey && [...byKey.values()]),
    counts(member) {
      if (byKey === null) return null;
      counted ??= countByMember(byKey.values());
      return counted.get(member) ?? NO_INSTANCES;
    },
    clear() {
      byKey = null;
      changed();
    },
  };
}
