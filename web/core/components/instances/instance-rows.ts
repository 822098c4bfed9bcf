import { isUnwantedStop } from '~domain/briefing/missing-instances.ts';
import { findNewestCopy } from '~domain/instances/copies.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { addressesOf, instanceId, isRunningStatus } from '~domain/instances/instance.ts';
import { asUnknown } from '~domain/instances/unknown-instances.ts';
import { briefCause } from '~domain/instances/why-stopped.ts';
import { memoryConfigOf, memoryNeedOf } from '~domain/placement/memory.ts';
import { type LimitedFigure, figuresAtLimit, limitedAmountsOf } from '~domain/resources/at-limit.ts';
import type { InstanceGroup } from '~wire/account.ts';
import type { InstanceProblem } from '~wire/instance-problem.ts';
import type { InstanceUsage } from '~wire/instance-usage.ts';
import type { Instance } from '~wire/instance.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import type { Since } from '~wire/snapshot.ts';
import type { InstanceColumn } from '#web/core/url/instances.ts';
import { type Sort, type SortKey, sortRows } from '#web/lib/rows.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import { formatCount } from '#web/lib/text/units.ts';
import type { Findings } from './findings.ts';
import { quietFailuresOf } from './quiet-failures.ts';
import { type RowReadings, byFigure, figureOf } from './row-figures.ts';

export type InstanceRow = Instance &
  RowReadings & {
    problem?: InstanceProblem | undefined;
    quiet?: ProblemRecord[] | undefined;
    /** Set if the instance should run and does not. `since` is null if the start is not known. */
    down?: { since: Since | null; cause: string; queuedBehind?: string | undefined } | undefined;
    /** True if it was stopped, without a fault, before its member became unreachable. */
    staysStopped?: boolean;
    /** True if its member is unreachable. */
    isAway?: boolean;
    /** True if the time of `lastKnown` was not recorded, and must not be shown. */
    isUndated?: boolean;
    /** Set for an Unknown row of a list that is not current: the status filters that it last matched. */
    lastStatuses?: string[];
  };

/** The last known usage of an unreachable member says nothing about the present. */
export const reachedLimitsOf = (row: InstanceRow): LimitedFigure[] =>
  row.usage === undefined || row.status === 'Unknown' ? [] : figuresAtLimit(limitedAmountsOf(row, row.usage));

/** The server reports a crash as Stopped, and nothing about an instance whose host it has given up. */
export const shownStatus = ({ status, down, staysStopped }: InstanceRow): string =>
  down ? 'Down' : staysStopped ? 'Stopped' : status;

/** The age that follows is that of the reading. "Was stopped 1 min ago" would date the stop. */
export const describeLastStatus = (status: string): string =>
  `seen ${status === 'Error' ? 'in error' : status.toLowerCase()}`;

export const hasProblem = ({ problem, quiet }: InstanceRow): boolean => (problem ?? quiet) !== undefined;

/**
 * A reading can be a minute old, so it does not apply to an instance that has since stopped or moved. On an unreachable
 * member, it applies only where the page says that it is the last known one.
 */
function usageApplies(instance: Instance, usage: InstanceUsage, isLastKnown: boolean): boolean {
  if (usage.member !== instance.location) return false;
  if (isLastKnown) return (instance.lastKnown ?? instance).status !== 'Stopped';
  return ['Running', 'Ready', 'Frozen'].includes(instance.status);
}

/** The total stands for the limit of a VM and for a percentage, so it expires with the setting behind it. */
function withoutOutdatedTotal(usage: InstanceUsage, { limits }: Instance): InstanceUsage {
  const isOutdated = usage.memorySetting !== undefined && usage.memorySetting !== (limits?.memory ?? '');
  return isOutdated ? { ...usage, memoryTotalBytes: null } : usage;
}

function withCurrentStatus(instance: Instance, findings: Findings): Instance {
  const { isSnapshotFresh, isListCurrent, unread, readAtMs } = findings;
  if (isListCurrent && !unread.includes(instance.location)) return instance;
  const { downWithHost: _downWithHost, ...rest } = instance;
  const known = isSnapshotFresh ? instance : rest;
  return readAtMs === null ? { ...known, status: 'Unknown' } : asUnknown(known, readAtMs);
}

function downOf(instance: Instance, problem?: InstanceProblem, group?: InstanceGroup): InstanceRow['down'] {
  const { status, location, downWithHost } = instance;
  if (status === 'Stopped' && problem && isUnwantedStop(problem))
    return { since: problem.since, cause: briefCause(problem) };
  // An instance that is down with its member has no problem of its own.
  if (!downWithHost && (group === undefined || (status !== 'Stopped' && status !== 'Unknown')))
    return undefined;
  const since = group ? { atMs: group.startedAtMs, witnessed: group.witnessed } : null;
  const queuedBehind = group?.queuedBehind;
  return {
    since,
    queuedBehind,
    cause: queuedBehind ? `queued behind ${queuedBehind}` : `${location} went down`,
  };
}

function lastStatusesOf(listed: Instance, problem?: InstanceProblem): string[] {
  if (listed.downWithHost) return ['Down', listed.status];
  const { status } = listed.lastKnown ?? listed;
  return downOf({ ...listed, status }, problem) ? ['Down', status] : [status];
}

/** Decides the status that every view shows. One that is not current becomes Unknown, and is kept as `lastKnown`. */
export function toRows(
  instances: readonly Instance[],
  readings: readonly InstanceUsage[],
  findings: Findings,
  isUsageLastKnown = false,
): InstanceRow[] {
  const { instanceProblems: problems = [], problems: records, briefing, away, isSnapshotFresh } = findings;
  const groupByKey = new Map(
    briefing
      .flatMap((item) => item.instances)
      .filter(({ state, problem }) => state === 'down' && problem === undefined)
      .flatMap((group) => group.instances.map((each) => [instanceId(each), group])),
  );
  const usageByKey = new Map(readings.map((usage) => [instanceId(usage), usage]));
  const quietByKey = quietFailuresOf(records);
  const problemByKey = new Map(problems.map((problem) => [instanceId(problem), problem]));
  const namesAll = briefing.every((item) =>
    item.instances.every((each) => each.count === each.instances.length),
  );
  return instances.map((listed) => {
    const instance = withCurrentStatus(listed, findings);
    const { lastKnown, reason, location, watched } = instance;
    const key = instanceId(instance);
    const usage = usageByKey.get(key);
    // The band does not count an instance that is excluded from watching.
    const isNoFault = Boolean(reason) || (watched === false && namesAll && !groupByKey.has(key));
    const staysStopped =
      isSnapshotFresh && lastKnown?.status === 'Stopped' && isNoFault && away.includes(location);
    const row: InstanceRow = {
      ...instance,
      usage:
        usage !== undefined && usageApplies(instance, usage, isUsageLastKnown && away.includes(location))
          ? withoutOutdatedTotal(usage, instance)
          : undefined,
      problem: problemByKey.get(key),
      quiet: quietByKey.get(key),
      down:
        staysStopped && !groupByKey.has(key)
          ? undefined
          : downOf(instance, problemByKey.get(key), groupByKey.get(key)),
      staysStopped,
      isAway: away.includes(location),
      isUndated: listed.lastKnown === undefined && !findings.isDated,
    };
    if (findings.isListCurrent || shownStatus(row) !== 'Unknown') return row;
    return { ...row, lastStatuses: lastStatusesOf(listed, row.problem).filter((each) => each !== 'Unknown') };
  });
}

/** Builds a row from a reading, for a certificate that can read metrics but cannot list instances. */
export const rowFromUsage = (usage: InstanceUsage): InstanceRow => ({
  name: usage.name,
  project: usage.project,
  location: usage.member,
  status: 'Running',
  type: '',
  architecture: '',
  description: '',
  ephemeral: false,
  stateful: false,
  profiles: [],
  createdAtMs: null,
  lastUsedAtMs: null,
  usage,
});

export const kindOf = ({ type }: Pick<Instance, 'type'>): string =>
  type === 'virtual-machine' ? 'virtual machine' : type;

/** Whether the instance has been up since its last start. */
export const isUp = ({ status, lastUsedAtMs }: Pick<Instance, 'status' | 'lastUsedAtMs'>): boolean =>
  (status === 'Running' || status === 'Frozen') && lastUsedAtMs !== null;

const KEYS: Readonly<Record<InstanceColumn, (instance: InstanceRow) => SortKey>> = {
  name: qualifiedName,
  member: ({ location }) => location,
  project: ({ project }) => project,
  type: kindOf,
  status: shownStatus,
  address: (instance) => addressesOf(instance)[0] ?? null,
  cpu: ({ usage }) => usage?.cpuCores ?? null,
  memory: ({ usage }) => usage?.memoryBytes ?? null,
  ...byFigure((figure) => (row: InstanceRow) => figureOf(row, figure)),
  history: () => null,
  started: ({ lastUsedAtMs }) => lastUsedAtMs,
  created: ({ createdAtMs }) => createdAtMs,
  // An instance without a snapshot comes before the oldest one.
  snapshot: ({ newestSnapshot }) => (newestSnapshot ? (newestSnapshot.value?.createdAtMs ?? 0) : null),
  copy: (row) => (findNewestCopy(row) === null ? 0 : (findNewestCopy(row)?.atMs ?? null)),
  image: ({ image }) => image ?? null,
  architecture: ({ architecture }) => architecture,
  profiles: ({ profiles }) => profiles.join(', '),
  description: ({ description }) => description,
};

const HEALTHY_RANK = 5;

/** Stopped and Frozen are normal states, so they rank with Running. */
function severityRank({ problem, quiet, status, down, staysStopped, isAway }: InstanceRow): number {
  if (problem ? problem.watched : down) return 0;
  if (quiet?.some(({ level }) => level !== 'notice') === true) return 1;
  if ((problem ?? quiet) !== undefined || status === 'Error') return 2;
  if (status !== 'Unknown' || staysStopped) return HEALTHY_RANK;
  return isAway ? 3 : 4;
}

/** Without a column, sorts worst first and then by name. Ties are ordered by project and name. */
export function sortInstances(
  instances: readonly InstanceRow[],
  { column, descending, worstFirst }: Sort<InstanceColumn | null>,
): InstanceRow[] {
  const byName = instances.toSorted(
    (a, b) => compareNatural(a.project, b.project) || compareNatural(a.name, b.name),
  );
  if (column === null)
    return byName.toSorted(
      (a, b) => severityRank(a) - severityRank(b) || compareNatural(qualifiedName(a), qualifiedName(b)),
    );
  const sorted = sortRows(byName, KEYS[column], descending);
  return worstFirst ? sortRows(sorted, severityRank, false) : sorted;
}

/** Without a reading, as on a member that is down, the size is what the instance may use. */
function sizeOf(row: InstanceRow): number {
  const { usage, type, status, lastKnown } = row;
  if (!isRunningStatus(lastKnown?.status ?? status)) return -1;
  return usage?.memoryBytes ?? memoryNeedOf({ type, expanded_config: memoryConfigOf(row) }, null)?.bytes ?? 0;
}

/** For a short list: those in trouble, of which the watched ones lead, and then the largest. */
export function sortByImportance(instances: readonly InstanceRow[]): InstanceRow[] {
  const watchRank = (row: InstanceRow): number =>
    Number(severityRank(row) === HEALTHY_RANK || row.watched === false);
  return sortInstances(instances, { column: null, descending: false }).toSorted(
    (a, b) => severityRank(a) - severityRank(b) || watchRank(a) - watchRank(b) || sizeOf(b) - sizeOf(a),
  );
}

/** Leads with the worst state, so that "running" is the headline only if nothing is wrong or unknown. */
export function headlineOf(all: readonly InstanceRow[]): string {
  const counts = new Map(countStatuses(all));
  const worst = ['Down', 'Error', 'Unknown'].find((status) => counts.has(status));
  const count = counts.get(worst ?? 'Running') ?? 0;
  const state = worst === 'Error' ? 'in error' : (worst ?? 'Running').toLowerCase();
  const problems = worst === undefined ? all.filter(hasProblem).length : 0;
  const rest =
    problems === 0 ? '' : `, ${formatCount(problems)} ${problems === 1 ? 'has' : 'have'} a problem`;
  return `${formatCount(count)} of ${pluralize(all.length, 'instance')} ${count === 1 ? 'is' : 'are'} ${state}${rest}`;
}

export const pluralize = (count: number, kind: string): string =>
  `${formatCount(count)} ${kind}${count === 1 ? '' : 's'}`;

/** Counts the instances per status, with the most frequent status first. */
export function countStatuses(instances: readonly InstanceRow[]): [status: string, count: number][] {
  const counts = new Map<string, number>();
  for (const status of instances.map(shownStatus)) counts.set(status, (counts.get(status) ?? 0) + 1);
  return [...counts].toSorted(([a, m], [b, n]) => n - m || compareNatural(a, b));
}
