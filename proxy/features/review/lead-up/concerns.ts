/** Decides which events and changes concern the subjects of an incident. */

import { PROFILE_UPDATED, profileEditsOf, usesProfile } from '#core/domain/edits/edit-events.ts';
import { pathOf, usesNetwork, usesResource, usesVolume } from '#core/domain/edits/resource-events.ts';
import { COPY_EVENT } from '#core/domain/instances/copy-events.ts';
import { instanceKey, instanceOf } from '#core/domain/instances/instance-events.ts';
import { isWatched, type WatchRules } from '#core/domain/instances/instance-watch.ts';
import { instanceLabel } from '#core/domain/instances/instance.ts';
import { subjectsOf } from '#core/domain/summary/lead-up.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Incident, ProblemSubject } from '#core/wire/incident.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ActionEvent } from '../actions.ts';

export type Concerns = {
  /** The instances that have a problem, as they were read before the incident. */
  failed: readonly Instance[];
  member(name: string | null): boolean;
  event(event: LifecycleEvent): boolean;
  action(action: ActionEvent): boolean;
  /** Omits the edits of profiles in `default` that only share their name with one that the instances use. */
  withoutNamesakes(events: readonly LifecycleEvent[]): LifecycleEvent[];
  /** Unlike `member`, this is false for a member that has no problem of its own. */
  isFailedMember(name: string | null): boolean;
  /** Whether the event is about something that has a problem, or about a profile of such an instance. */
  isSubject(event: LifecycleEvent): boolean;
  /** Whether the event is about a network or volume of an instance that has a problem. */
  isResource(event: LifecycleEvent): boolean;
  /** False for an event of an instance that is neither a subject of the incident nor watched. */
  isImportant(event: LifecycleEvent): boolean;
};

/** Reads, commands, consoles and file transfers are no changes. */
const CHANGE_EVENT =
  /^(?:instance|cluster-member|cluster-certificate|config|profile|project|network|network-(?:forward|load-balancer|peer)|storage-pool|storage-volume)-(?:added|created|deleted|evacuated|healed|migrated|paused|rebuilt|removed|renamed|restarted|restored|resumed|shutdown|started|stopped|updated)$/;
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

const instancesAmong = (subjects: readonly ProblemSubject[]): InstanceRef[] =>
  subjects.flatMap(({ kind, name, project = 'default' }) =>
    kind === 'instance' && name !== null ? { project, name } : [],
  );

/**
 * A member includes its instances, and an instance whatever it uses. The cluster includes only its members. The
 * cluster's settings and its membership concern every subject.
 */
export async function readConcerns(
  history: HistoryReader,
  incident: Pick<Incident, 'problems'>,
  atMs: number,
  watch: WatchRules | undefined,
): Promise<Concerns> {
  const subjects = subjectsOf(incident);
  // These include an instance that stayed down after its member's outage.
  const failed = incident.problems.map(({ subject }) => subject);
  const listed = await readInstances(history, failed, atMs);
  const has = (kind: ProblemSubject['kind'], name: string | null | undefined): boolean =>
    subjects.some((each) => each.kind === kind && each.name === name);
  const hasPool = (name: string, location: string | null): boolean =>
    subjects.some(
      (each) => each.kind === 'pool' && each.name === name && (each.member ?? location) === location,
    );
  const isCluster = subjects.some(({ kind }) => kind === 'cluster');
  const member = (name: string | null): boolean => isCluster || has('member', name);
  const named = instancesAmong(failed);
  const namedKeys = new Set(named.map(instanceKey));
  const namedReadings = listed.filter((each) => namedKeys.has(instanceKey(each)));
  const instances = [...named, ...listed.filter(({ location }) => has('member', location))];
  const keys = new Set(instances.map(instanceKey));
  const own = listed.filter((each) => keys.has(instanceKey(each)));
  const important = new Set([...named, ...listed.filter((each) => isWatched(each, watch))].map(instanceKey));
  const poolUsers = new Set(
    listed.filter(({ pools, location }) => pools?.some((pool) => hasPool(pool, location))).map(instanceKey),
  );
  return {
    failed: namedReadings,
    member,
    action: (event) =>
      event.member === null ? instances.some((each) => namesInstance(event, each)) : member(event.member),
    withoutNamesakes(events) {
      const edits = events.filter(({ action }) => action === PROFILE_UPDATED);
      const used = new Set(own.flatMap((each) => profileEditsOf(each, edits)));
      const namesakes = new Set(
        edits.filter((edit) => !used.has(edit) && own.some((each) => usesProfile(each, edit))),
      );
      return events.filter((event) => !namesakes.has(event));
    },
    isFailedMember: (name) => has('member', name),
    isSubject(event) {
      const { collection, name, part } = pathOf(event);
      switch (collection) {
        case 'instances':
          return namedKeys.has(instanceKey({ project: event.project ?? 'default', name }));
        case 'profiles':
          return namedReadings.some((each) => usesProfile(each, event));
        case 'storage-pools':
          return part === '' && has('pool', name);
        case 'networks':
          return has('network', name);
        default:
          return collection === 'cluster' && name === 'members' && has('member', event.subject);
      }
    },
    isResource: (event) => namedReadings.some((each) => usesResource(each, event)),
    isImportant(event) {
      const instance = instanceOf(event);
      return instance === null || important.has(instanceKey(instance));
    },
    event(event) {
      const { action, subject, location, movedTo } = event;
      if (!CHANGE_EVENT.test(action) && !COPY_EVENT.test(action)) return false;
      const { collection, name, part, type, volume } = pathOf(event);
      const project = event.project ?? 'default';
      switch (collection) {
        case 'instances': {
          const key = instanceKey({ project, name });
          if (poolUsers.has(key)) return true;
          return part === '' && (keys.has(key) || has('member', location) || has('member', movedTo));
        }
        case 'profiles':
          return own.some((each) => usesProfile(each, event));
        case 'projects':
          return own.some((each) => each.project === name);
        case 'storage-pools': {
          const users = own.filter(({ pools }) => pools?.includes(name));
          if (part === '') return has('pool', name) || users.length > 0;
          const isUsed =
            !COPY_EVENT.test(action) && users.some((each) => usesVolume(each, name, type, volume));
          return hasPool(name, location) || isUsed;
        }
        case 'networks':
          return has('network', name) || own.some((each) => usesNetwork(each, name, project));
        case 'cluster':
          return name !== 'members' || MEMBERSHIP_EVENT.test(action) || member(subject);
        default:
          // The location is only the member that received the command.
          return action === 'config-updated' || member(location);
      }
    },
  };
}
