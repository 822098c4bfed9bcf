/** Decides which events and changes concern the subjects of an incident. */

import { usesProfile } from '#core/domain/edits/edit-events.ts';
import { instanceKey, instanceOf } from '#core/domain/instances/instance-events.ts';
import { isWatched, type WatchRules } from '#core/domain/instances/instance-watch.ts';
import { instanceLabel } from '#core/domain/instances/instance.ts';
import { decodePathSegment } from '#core/domain/text/path-segment.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ActionEvent } from '../actions.ts';

export type Concerns = {
  member(name: string | null): boolean;
  event(event: LifecycleEvent): boolean;
  action(action: ActionEvent): boolean;
  /** Whether the event is about an instance that the incident names. */
  isSubject(event: LifecycleEvent): boolean;
  /** False for an event of an instance that is neither a subject of the incident nor watched. */
  isImportant(event: LifecycleEvent): boolean;
};

/** Reads, commands, consoles and file transfers are no changes. */
const CHANGE_EVENT =
  /^(?:instance|cluster-member|cluster-certificate|config|profile|project|network|network-(?:forward|load-balancer|peer)|storage-pool|storage-volume)-(?:added|created|deleted|evacuated|healed|migrated|paused|rebuilt|removed|renamed|restarted|restored|resumed|shutdown|started|stopped|updated)$/;
/** These are routine for an instance, but take space in its pool. */
export const COPY_EVENT = /^(?:instance|storage-volume)-(?:snapshot|backup)-created$/;
const MEMBERSHIP_EVENT = /^cluster-member-(?:added|removed|renamed)$/;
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

/** Before Incus 7, the event of a custom volume has its project before its name. */
function usesVolume(instance: Instance, pool: string, type: string, volume: string): boolean {
  const isNamed = (name: string): boolean =>
    [name, `${instance.project}_${name}`, `default_${name}`].includes(volume);
  if (type !== 'custom') return isNamed(instance.name);
  return (instance.volumes ?? []).some(
    (each) => each.startsWith(`${pool}/`) && isNamed(each.slice(pool.length + 1)),
  );
}

/**
 * A member includes its instances, and an instance whatever it uses. The cluster includes only its members. The
 * cluster's settings and its membership concern every subject.
 */
export async function readConcerns(
  history: HistoryReader,
  subjects: readonly ProblemSubject[],
  atMs: number,
  watch: WatchRules | undefined,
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
  const named = subjects.flatMap(({ kind, name, project = 'default' }) =>
    kind === 'instance' && name !== null ? { project, name } : [],
  );
  const instances = [...named, ...listed.filter(({ location }) => has('member', location))];
  const keys = new Set(instances.map(instanceKey));
  const own = listed.filter((each) => keys.has(instanceKey(each)));
  const important = new Set([...named, ...listed.filter((each) => isWatched(each, watch))].map(instanceKey));
  const poolUsers = new Set(
    listed.filter(({ pools, location }) => pools?.some((pool) => hasPool(pool, location))).map(instanceKey),
  );
  return {
    member,
    action: (event) =>
      event.member === null ? instances.some((each) => namesInstance(event, each)) : member(event.member),
    isSubject: ({ project, subject }) =>
      named.some((each) => each.name === subject && each.project === (project ?? 'default')),
    isImportant(event) {
      const instance = instanceOf(event);
      return instance === null || important.has(instanceKey(instance));
    },
    event(event) {
      const { action, source, subject, location, movedTo } = event;
      if (!CHANGE_EVENT.test(action) && !COPY_EVENT.test(action)) return false;
      const [, , collection, name = '', part, type = '', volume = ''] = source
        .split('/')
        .map(decodePathSegment);
      const project = event.project ?? 'default';
      switch (collection) {
        case 'instances': {
          const key = instanceKey({ project, name });
          if (poolUsers.has(key)) return true;
          return part === undefined && (keys.has(key) || has('member', location) || has('member', movedTo));
        }
        case 'profiles':
          return own.some((each) => usesProfile(each, event));
        case 'projects':
          return own.some((each) => each.project === name);
        case 'storage-pools': {
          const users = own.filter(({ pools }) => pools?.includes(name));
          if (part === undefined) return has('pool', name) || users.length > 0;
          const isUsed =
            !COPY_EVENT.test(action) && users.some((each) => usesVolume(each, name, type, volume));
          return hasPool(name, location) || isUsed;
        }
        case 'networks':
          // A project without its own networks uses those of `default`.
          return (
            has('network', name) ||
            own.some((each) => each.networks?.includes(name) && [each.project, 'default'].includes(project))
          );
        case 'cluster':
          return name !== 'members' || MEMBERSHIP_EVENT.test(action) || member(subject);
        default:
          // The location is only the member that received the command.
          return action === 'config-updated' || member(location);
      }
    },
  };
}
