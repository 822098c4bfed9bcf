/** Decides which events and changes concern the subjects of an incident. */

import { instanceKey } from '../../../core/domain/instances/instance-events.ts';
import { instanceLabel } from '../../../core/domain/instances/instance.ts';
import { decodePathSegment } from '../../../core/domain/text/path-segment.ts';
import type { HistoryReader } from '../../../core/history/history.ts';
import { unwrap } from '../../../core/history/read/store-reads.ts';
import type { LifecycleEvent } from '../../../core/wire/event.ts';
import type { ProblemSubject } from '../../../core/wire/incident.ts';
import type { InstanceRef } from '../../../core/wire/instance-problem.ts';
import type { Instance } from '../../../core/wire/instance.ts';
import type { ActionEvent } from '../actions.ts';

export type Concerns = {
  member(name: string | null): boolean;
  event(event: LifecycleEvent): boolean;
  action(action: ActionEvent): boolean;
};

/** Reads, commands, consoles and file transfers are no changes. */
const CHANGE_EVENT =
  /^(?:instance|cluster-member|cluster-certificate|config|profile|network|storage-pool|storage-volume)-(?:added|created|deleted|evacuated|healed|migrated|paused|removed|renamed|restarted|restored|resumed|shutdown|started|stopped|updated)$/;
/** These are routine for an instance, but take space in its pool. */
export const COPY_EVENT = /^(?:instance|storage-volume)-(?:snapshot|backup)-created$/;
/** For more members, one read of all instances is cheaper. */
const MAX_LISTS = 4;

/** An action is stored with its instances only as text. */
export const namesInstance = ({ member, action }: ActionEvent, instance: InstanceRef): boolean =>
  member === null &&
  action.what
    .split(/, | and | to .*/)
    .some((name) => name === instanceLabel(instance) || name === `${instance.project}/${instance.name}`);

async function readInstances(
  history: HistoryReader,
  subjects: readonly ProblemSubject[],
  atMs: number,
): Promise<Instance[]> {
  const hosts = [...new Set(subjects.flatMap(({ kind, member }) => (kind === 'cluster' ? [] : [member])))];
  const lists =
    hosts.length <= MAX_LISTS && hosts.every((host) => host !== null)
      ? await Promise.all(hosts.map((host) => unwrap(history.instances(host, atMs))))
      : [await unwrap(history.allInstances(atMs))];
  return lists.flatMap((list) => list?.value ?? []);
}

/** A member includes its instances and their profiles. The cluster includes only its members. */
export async function readConcerns(
  history: HistoryReader,
  subjects: readonly ProblemSubject[],
  atMs: number,
): Promise<Concerns> {
  const listed = await readInstances(history, subjects, atMs);
  const has = (kind: ProblemSubject['kind'], name: string | null | undefined): boolean =>
    subjects.some((each) => each.kind === kind && each.name === name);
  const hasPool = (name: string, location: string | null): boolean =>
    subjects.some(
      (each) => each.kind === 'pool' && each.name === name && (each.member ?? location) === location,
    );
  const isCluster = subjects.some(({ kind }) => kind === 'cluster');
  const member = (name: string | null): boolean => isCluster || has('member', name);
  const instances = [
    ...subjects.flatMap(({ kind, name, project = 'default' }) =>
      kind === 'instance' && name !== null ? { project, name } : [],
    ),
    ...listed.filter(({ location }) => has('member', location)),
  ];
  const keys = new Set(instances.map(instanceKey));
  const poolUsers = new Set(
    listed.filter(({ pools, location }) => pools?.some((pool) => hasPool(pool, location))).map(instanceKey),
  );
  return {
    member,
    action: (event) =>
      event.member === null ? instances.some((each) => namesInstance(event, each)) : member(event.member),
    event({ action, source, subject, location, movedTo, project: named }) {
      if (!CHANGE_EVENT.test(action) && !COPY_EVENT.test(action)) return false;
      const [, , collection, name = '', part] = source.split('/').map(decodePathSegment);
      const project = named ?? 'default';
      switch (collection) {
        case 'instances': {
          const key = instanceKey({ project, name });
          if (poolUsers.has(key)) return true;
          return part === undefined && (keys.has(key) || has('member', location) || has('member', movedTo));
        }
        case 'profiles':
          return listed.some(
            (each) => each.project === project && each.profiles.includes(name) && keys.has(instanceKey(each)),
          );
        case 'storage-pools':
          return part === undefined ? has('pool', name) : hasPool(name, location);
        case 'networks':
          return has('network', name);
        case 'cluster':
          return name === 'members' ? member(subject) : isCluster;
        default:
          return member(location);
      }
    },
  };
}
