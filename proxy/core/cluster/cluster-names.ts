/** The names that a polled cluster has now. */

import type { ClusterNames } from '../domain/unmatched-names.ts';
import type { Instance } from '../wire/instance.ts';
import type { ClusterSnapshot } from '../wire/snapshot.ts';

export type NamedCluster = {
  key: string;
  view(): { snapshot: ClusterSnapshot };
  members: { instances: { annotated(): readonly Instance[] | null } };
};

export function namesOf({ key, view, members }: NamedCluster): ClusterNames {
  const { snapshot } = view();
  return {
    key,
    members: snapshot.members.length === 0 ? null : snapshot.members.map(({ server_name }) => server_name),
    instances: snapshot.rings.instances.status === 'ok' ? members.instances.annotated() : null,
  };
}
