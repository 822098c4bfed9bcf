/** Decides which entries concern the subjects of an incident. */

import type { Entry } from '#core/domain/activity/entries/entry.ts';
import { describesState } from '#core/domain/activity/state-changes.ts';
import { PROFILE_UPDATED, profileEditsOf, usesProfile } from '#core/domain/edits/edit-events.ts';
import { MEMBERSHIP } from '#core/domain/edits/member-edits.ts';
import { pathOf, usesNetwork, usesResource, usesVolume } from '#core/domain/edits/resource-events.ts';
import { COPY_EVENT } from '#core/domain/instances/copy-events.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { isWatched, type WatchRules } from '#core/domain/instances/instance-watch.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { subjectsOf } from '#core/domain/summary/lead-up.ts';
import { decodePathSegment } from '#core/domain/text/path-segment.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Incident, ProblemSubject } from '#core/wire/incident.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';

export type Concerns = {
  /** The instances that have a problem, as they were read before the incident. */
  failed: readonly Instance[];
  /** Whether the entry is a change to one of the subjects, or to something that they use. */
  includes(entry: Entry): boolean;
  /** Omits the edits of profiles in `default` that only share their name with one that the instances use. */
  withoutNamesakes(entries: readonly Entry[]): Entry[];
  /** Whether the entry is about something that has a problem, or about a profile of such an instance. */
  isSubject(entry: Entry): boolean;
  /** Whether the entry is about a network or volume of an instance that has a problem. */
  isResource(entry: Entry): boolean;
  /** False for an entry of an instance that is neither a subject of the incident nor watched. */
  isImportant(entry: Entry): boolean;
};

/** For more members, one read of all instances is cheaper. */
const MAX_LISTS = 4;

/** The rules that an incident shares with its alerts take events, because an alert cannot wait for the history. */
export const toEvent = ({
  atMs,
  action,
  source = '',
  projects,
  people,
  edit,
  sinceMs,
}: Entry): LifecycleEvent => ({
  atMs,
  action,
  source,
  subject: decodePathSegment(source.slice(source.lastIndexOf('/') + 1)),
  project: projects[0] ?? null,
  location: null,
  requestor: null,
  ...(people.length > 0 && { operator: nameList(people) }),
  ...(edit && { edit }),
  ...(sinceMs !== undefined && { sinceMs }),
});

/** Reads, commands, consoles and file transfers change nothing that Rollcall knows of. */
const ACCESS = /-(?:exec|retrieved|ready)$|^instance-(?:console|file|log)/;

/** `isOfFailed` is set for an entry about an instance that has a problem. */
function isChange(entry: Entry, isOfFailed: boolean): boolean {
  const { action, result, subject, instances, routine, isOperatorAction } = entry;
  if (action === 'instance-problem') return routine === undefined;
  if (describesState(action) || action === 'healing') return action === 'leader';
  if (ACCESS.test(action)) return false;
  // A failed evacuation has still moved some instances, and a failed edit of a profile may have been saved.
  const hasEffect = subject?.noun === 'member' || (action === PROFILE_UPDATED && instances.length > 0);
  return result === 'done' || hasEffect || isOperatorAction === true || isOfFailed;
}

const namesInstances = ({ action, instances }: Entry): boolean =>
  instances.length > 0 && action !== PROFILE_UPDATED;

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
  const named = new Set(instancesAmong(failed).map(qualifiedName));
  const namedReadings = listed.filter((each) => named.has(qualifiedName(each)));
  const own = listed.filter((each) => named.has(qualifiedName(each)) || has('member', each.location));
  const names = named.union(new Set(own.map(qualifiedName)));
  const important = named.union(new Set(listed.filter((each) => isWatched(each, watch)).map(qualifiedName)));
  const poolUsers = new Set(
    listed.filter(({ pools, location }) => pools?.some((pool) => hasPool(pool, location))).map(qualifiedName),
  );

  function includesInstance({ instances, members, subject, maintenanceOf }: Entry): boolean {
    // The line of the evacuation or restore stands for these.
    if (maintenanceOf !== undefined && member(maintenanceOf)) return false;
    if (instances.some((name) => poolUsers.has(name))) return true;
    const isCopy = subject?.noun === 'snapshot' || subject?.noun === 'backup';
    return (
      !isCopy && (instances.some((name) => names.has(name)) || members.some((name) => has('member', name)))
    );
  }

  function includesOther(entry: Entry): boolean {
    const [{ action, members }, event] = [entry, toEvent(entry)];
    const { collection, name, part, type, volume } = pathOf(event);
    switch (collection) {
      case 'profiles':
        return own.some((each) => usesProfile(each, event));
      case 'projects':
        return own.some((each) => each.project === name);
      case 'storage-pools': {
        const users = own.filter(({ pools }) => pools?.includes(name));
        if (part === '') return has('pool', name) || users.length > 0;
        const isUsed = !COPY_EVENT.test(action) && users.some((each) => usesVolume(each, name, type, volume));
        return hasPool(name, members[0] ?? null) || isUsed;
      }
      case 'networks':
        return (
          has('network', name) || own.some((each) => usesNetwork(each, name, event.project ?? 'default'))
        );
      case 'cluster':
        if (name !== 'members') return name === 'certificate';
        return MEMBERSHIP.some((kind) => action.endsWith(kind)) || (part !== '' && member(part));
      default:
        return action === 'config-updated' || (action === 'certificate' && isCluster);
    }
  }

  return {
    failed: namedReadings,
    includes: (entry) =>
      isChange(
        entry,
        entry.instances.some((name) => named.has(name)),
      ) && (namesInstances(entry) ? includesInstance(entry) : includesOther(entry)),
    withoutNamesakes(entries) {
      const edits = entries.flatMap((entry) =>
        entry.action === PROFILE_UPDATED ? { ...toEvent(entry), entry } : [],
      );
      const used = new Set(own.flatMap((each) => profileEditsOf(each, edits)));
      const namesakes = edits.filter(
        (edit) => !used.has(edit) && own.some((each) => usesProfile(each, edit)),
      );
      return entries.filter((entry) => namesakes.every((each) => each.entry !== entry));
    },
    isSubject(entry) {
      if (namesInstances(entry)) return entry.instances.some((name) => named.has(name));
      const event = toEvent(entry);
      const { collection, name, part } = pathOf(event);
      switch (collection) {
        case 'profiles':
          return namedReadings.some((each) => usesProfile(each, event));
        case 'storage-pools':
          return part === '' && has('pool', name);
        case 'networks':
          return has('network', name);
        default:
          return collection === 'cluster' && name === 'members' && has('member', part);
      }
    },
    isResource: (entry) => namedReadings.some((each) => usesResource(each, toEvent(entry))),
    isImportant: (entry) => !namesInstances(entry) || entry.instances.some((name) => important.has(name)),
  };
}
