/** The instances of a cluster: the list as it was read last, with what events told of since. */
import type { Instance } from '../../wire/instance.ts';
import { NO_INSTANCES, compareInstances, countByMember } from '../../domain/instance.ts';
import type { InstanceCounts } from '../../wire/vitals.ts';

const keyOf = ({ project, name }: Pick<Instance, 'project' | 'name'>): string =>
  JSON.stringify([project, name]);

export type Instances = {
  replace(list: readonly Instance[]): void;
  /** One of them is as it says, or was not known before. */
  put(instance: Instance): void;
  remove(instance: Pick<Instance, 'project' | 'name'>): void;
  /** Of one member, by project and name. */
  on(member: string): Instance[];
  /** Null: none is known at all. */
  all(): Iterable<Instance> | null;
  /** As `all`; the same object until anything of it is new. */
  list(): readonly Instance[] | null;
  /** None is known at all: nothing is counted. */
  counts(member: string): InstanceCounts | null;
  forget(): void;
};

export function createInstances(): Instances {
  let known: Map<string, Instance> | null = null;
  /** Made when it is asked for; there are thousands of instances, and many members ask. */
  let counted: Map<string, InstanceCounts> | null = null;
  let listed: readonly Instance[] | null = null;
  /** The last list that `replace` took; null once anything has changed. An unchanged answer of the cluster is the same object. */
  let given: readonly Instance[] | null = null;
  const changed = (): void => {
    [counted, listed, given] = [null, null, null];
  };
  return {
    replace(list) {
      if (list === given) return;
      known = new Map(list.map((instance) => [keyOf(instance), instance]));
      changed();
      given = list;
    },
    put(instance) {
      known?.set(keyOf(instance), instance);
      changed();
    },
    remove(instance) {
      known?.delete(keyOf(instance));
      changed();
    },
    on: (member) =>
      [...(known?.values() ?? [])].filter(({ location }) => location === member).toSorted(compareInstances),
    all: () => known?.values() ?? null,
    list: () => (listed ??= known && [...known.values()]),
    counts(member) {
      if (known === null) return null;
      counted ??= countByMember(known.values());
      return counted.get(member) ?? NO_INSTANCES;
    },
    forget() {
      known = null;
      changed();
    },
  };
}
