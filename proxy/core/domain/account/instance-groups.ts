/** Finds what happened to the instances of an incident. */

import type { AccountProblem, InstanceGroup, ProjectCount } from '#core/wire/account.ts';
import type { AffectedInstance } from '#core/wire/review.ts';
import { namesHiddenBy, survivorsOn } from '../database/cut-off.ts';
import { downtimeIn } from '../instances/downtime.ts';
import { instancesIn, countOf, namesIn, oneEach, sumByProject } from '../instances/instance-lists.ts';
import { parseQualifiedName, qualifiedName } from '../instances/instance-name.ts';
import { isMemberOutage } from '../problems/record.ts';
import { POOL_USERS } from '../resources/pool-users.ts';
import { spanOf } from '../summary/incident-span.ts';

type State = InstanceGroup['state'];

/** An instance that restarts in a loop or runs out of memory has a problem, but is not down. */
export const isInstanceOutage = ({ code }: Pick<AccountProblem, 'code'>): boolean =>
  code === 'instance-stopped' || code === 'instance-not-restarted' || code === 'instance-error';

const STATE_BY_PROBLEM: Readonly<Record<AccountProblem['state'], State | null>> = {
  present: 'down',
  unobserved: 'unknown',
  recovering: 'restarted',
  recovered: 'restarted',
  removed: 'removed',
  maintenance: 'stopped',
  unmonitored: 'stopped',
  dismissed: 'stopped',
  stopped: 'stopped',
  superseded: null,
};

/** Returns nothing if no instance is left. Those whose names are not recorded stay in the count. */
export function withoutInstances(group: InstanceGroup, names: ReadonlySet<string>): InstanceGroup[] {
  const instances = group.instances.filter((each) => !names.has(qualifiedName(each)));
  const count = group.count - group.instances.length + instances.length;
  return count === 0 ? [] : [{ ...group, instances, count }];
}

export function groupOfProblem(problem: AccountProblem): InstanceGroup[] {
  const { name, project = 'default', member } = problem.subject;
  const state = STATE_BY_PROBLEM[problem.state];
  if (state === null || name === null) return [];
  return [
    {
      state,
      member,
      instances: [{ project, name }],
      count: 1,
      problem: problem.key,
      ...spanOf(problem),
      ...(problem.recurred && { shortestMs: 0 }),
    },
  ];
}

/** Returns the instances that use the storage which the problem is about. */
export function groupOfUsers(problem: AccountProblem): InstanceGroup[] {
  const users = instancesIn(problem, POOL_USERS);
  return users.count === 0
    ? []
    : [{ state: 'dependent', member: problem.subject.member, ...users, ...spanOf(problem) }];
}

/** Returns the instances of the members that Rollcall cannot reach from its own host. `known` may list them too. */
export function groupOfUnseen(problem: AccountProblem, known: readonly InstanceGroup[]): InstanceGroup[] {
  if (problem.state !== 'present') return [];
  const unseen = instancesIn(problem, 'unseen');
  // This runs for every open problem, and the tally visits all of them.
  if (unseen.count === 0) return [];
  const listed = new Set(tally(known.filter(({ endedAtMs }) => endedAtMs === null)).names);
  return withoutInstances({ state: 'unknown', member: null, ...unseen, ...spanOf(problem) }, listed);
}

/** Returns the instances that kept running behind a cut-off, unless `all` has the workload of their member. */
export function groupsOfSurvivors(problem: AccountProblem, all: readonly AccountProblem[]): InstanceGroup[] {
  return namesHiddenBy(problem).flatMap((member): InstanceGroup[] => {
    const kept = instancesIn(problem, survivorsOn(member));
    const hasWorkload = all.some(
      ({ code, subject }) => code === 'workload-down' && subject.member === member,
    );
    return kept.count === 0 || hasWorkload
      ? []
      : [{ state: 'kept-running', member, ...kept, ...spanOf(problem) }];
  });
}

/** What is known beside a workload's own record. `affected` is from the history, and empty for the present. */
type WorkloadContext = {
  open: readonly AccountProblem[];
  affected: readonly AffectedInstance[];
};

function pendingStateOf(workload: AccountProblem, { open, affected }: WorkloadContext): State {
  if (workload.state === 'present' && countOf(workload, 'unknown') === 0) return 'down';
  const own = open.filter(({ subject }) => subject.member === workload.subject.member);
  const host = own.find(isMemberOutage)?.host;
  if (own.some(({ params, state }) => params.isShutdown === true && state === 'present')) return 'down';
  const isDaemonOnly = affected.some(
    ({ member, effect }) => member === workload.subject.member && effect === 'probably-running',
  );
  if (host === 'daemon-down' || isDaemonOnly || workload.params.isDaemonOnly === true)
    return 'probably-running';
  // The cluster has given up a host that gives no sign of life, and has not restarted these instances.
  const isLost = (host === 'no-response' || host === 'booting') && own.some(({ code }) => code === 'healed');
  return isLost ? 'down' : 'unknown';
}

/** `workload` is a problem whose parameters list instances: that of a member's workload, or a reboot. */
export function groupsOfWorkload(workload: AccountProblem, context: WorkloadContext): InstanceGroup[] {
  const { subject, params, startedAtMs } = workload;
  const groupOf = (list: string, state: State): InstanceGroup => {
    const [afterMs, firstMs] = [params[`${list}AfterMs`], params[`${list}FirstAfterMs`]];
    const group = {
      state,
      member: subject.member,
      ...instancesIn(workload, list),
      ...(typeof firstMs === 'number' && { firstEndedAtMs: startedAtMs + firstMs }),
    };
    const downtime = downtimeIn(workload, list);
    if (downtime !== null) return { ...group, ...downtime };
    if (typeof afterMs !== 'number') return { ...group, ...spanOf(workload) };
    const { endedAfterMs = Infinity, ...span } = spanOf(workload);
    const endedAtMs = startedAtMs + afterMs;
    return { ...group, ...span, endedAtMs, ...(endedAfterMs < endedAtMs && { endedAfterMs }) };
  };
  const { omitted, ...moved } = groupOf('healed', 'moved');
  const targets = namesIn(workload, 'healedOn');
  const targetOf = new Map(namesIn(workload, 'healed').map((name, index) => [name, targets[index]]));
  const byTarget = Map.groupBy(moved.instances, (each) => targetOf.get(qualifiedName(each)));
  const groups: InstanceGroup[] = [
    {
      ...groupOf('pending', pendingStateOf(workload, context)),
      ...(params.arePendingLocal === true && { local: true }),
      ...(params.queuedBehind && workload.state === 'present' && { queuedBehind: params.queuedBehind }),
    },
    groupOf('stopping', 'stopping'),
    groupOf('restarted', 'restarted'),
    ...[...byTarget].map(([to, instances]) => ({
      ...moved,
      instances,
      count: instances.length,
      ...(to && { to }),
    })),
    { ...moved, instances: [], count: moved.count - moved.instances.length, ...(omitted && { omitted }) },
    groupOf('keptRunning', 'kept-running'),
    groupOf('removed', 'removed'),
  ];
  return groups.filter(({ count }) => count > 0);
}

const STATE_BY_RESULT: Readonly<Record<NonNullable<AffectedInstance['effect' | 'outcome']>, State | null>> = {
  keptRunning: 'kept-running',
  restarted: 'restarted',
  healed: 'moved',
  failed: 'stopped',
  removed: 'removed',
  stopped: 'stopped',
  unknown: 'unknown',
  'probably-running': 'probably-running',
  dependent: 'dependent',
  problem: null,
  degraded: null,
};

/**
 * Adds what only the history shows: the instances of an outage without a workload, the stopped ones that
 * were removed with their member, and those that depend on a pool or network. `counted` are the outages that count
 * their instances themselves.
 */
export function groupsOfHistory(
  affected: readonly AffectedInstance[],
  problems: readonly AccountProblem[],
  known: readonly InstanceGroup[],
  counted: readonly AccountProblem[],
): InstanceGroup[] {
  const workloads = problems.filter(({ code }) => code === 'workload-down');
  const recorded = new Set([...workloads, ...counted].map(({ subject }) => subject.member));
  const listed = new Set(known.flatMap(({ instances }) => instances.map(qualifiedName)));
  const stateOf = ({ effect, outcome }: AffectedInstance): State | null => STATE_BY_RESULT[outcome ?? effect];
  const groups = Map.groupBy(
    affected.filter((each) => each.effect === 'dependent' || !listed.has(qualifiedName(each))),
    (each) => `${each.member} ${stateOf(each)}`,
  );
  return [...groups.values()].flatMap((group): InstanceGroup[] => {
    const [first] = group;
    const state = first ? stateOf(first) : null;
    // A problem that lists the users of its pool has a group already.
    const cause = problems.find(
      ({ subject, code }) =>
        subject.member === first?.member && (state !== 'dependent' || code === `${subject.kind}-unavailable`),
    );
    if (state === null || cause === undefined) return [];
    const { member } = cause.subject;
    if (recorded.has(member) && state !== 'removed' && state !== 'dependent') return [];
    const instances = group.map(({ project, name }) => ({ project, name }));
    return [{ state, member, instances, count: instances.length, ...spanOf(cause) }];
  });
}

/** An instance that was down in one outage of an incident did not keep running, even if it survived another. */
export function withoutFalseSurvivors(groups: readonly InstanceGroup[]): InstanceGroup[] {
  const lost = groups.filter(
    ({ state, problem }) => problem === undefined && (state === 'restarted' || state === 'moved'),
  );
  const names = new Set(tally(lost).names);
  return groups.flatMap((group) => {
    if (group.state !== 'kept-running') return group;
    // Any of them can be among the instances whose names are not recorded.
    if (lost.some((each) => each.member === group.member && each.count > each.instances.length)) return [];
    return withoutInstances(group, names);
  });
}

/** More names are no longer read. */
export const MAX_INSTANCE_NAMES = 10;

const unlistedIn = ({ count, instances }: InstanceGroup): number => count - instances.length;

/** Returns the groups whose unnamed instances count. A member that reboots twice restarts the same ones. */
const distinctGroups = (groups: readonly InstanceGroup[]): InstanceGroup[] =>
  [...Map.groupBy(groups, (each) => (each.state === 'restarted' ? each.member : each)).values()].flatMap(
    (same) => same.toSorted((a, b) => unlistedIn(b) - unlistedIn(a)).slice(0, 1),
  );

/** Returns the qualified names of the watched instances. One with a problem of its own counts as watched. */
export const watchedIn = (groups: readonly InstanceGroup[]): Set<string> =>
  new Set(
    groups.flatMap(({ instances, problem }) =>
      instances.filter(({ watched }) => watched === true || problem !== undefined).map(qualifiedName),
    ),
  );

/**
 * Lists each instance once, with the watched ones first if there are too many to name. `total` includes those whose
 * names are not recorded.
 */
export function tally(groups: readonly InstanceGroup[]): { names: string[]; total: number } {
  const names = [...new Set(groups.flatMap(({ instances }) => instances.map(qualifiedName)))].toSorted();
  const total = distinctGroups(groups).reduce((sum, each) => sum + unlistedIn(each), names.length);
  if (total <= MAX_INSTANCE_NAMES) return { names, total };
  const watched = watchedIn(groups);
  return { names: names.toSorted((a, b) => Number(watched.has(b)) - Number(watched.has(a))), total };
}

/**
 * Counts the instances of each project, the largest first. The counts omit the instances of which not even the
 * project is recorded. There are none if a list was cut without counting by project, because they would be too low.
 */
export function projectsOf(groups: readonly InstanceGroup[]): ProjectCount[] {
  const isCut = (each: InstanceGroup): boolean =>
    each.instances.length > 0 && unlistedIn(each) > 0 && each.omitted === undefined;
  if (groups.some(isCut)) return [];
  return sumByProject([
    ...oneEach(tally(groups).names.map(parseQualifiedName)),
    ...distinctGroups(groups).flatMap(({ omitted = [] }) => omitted),
  ]);
}

/** Whether a list gives the count of each project instead of names. */
export const isListedByProject = ({
  total,
  projects,
}: {
  total: number;
  projects: readonly ProjectCount[];
}): boolean => total > MAX_INSTANCE_NAMES && projects.length > 1;
