/** Filters and sorts members, and describes the rows of the members table. */

import { databaseRole } from '~domain/database/roles.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { totalInstances } from '~domain/instances/instance.ts';
import { type MemberConclusion, conclusionOf } from '~domain/members/conclusion.ts';
import { reportedStatusOf, probeStatusOf, memberSeverity } from '~domain/members/member-status.ts';
import {
  type Freshness,
  type MemberReadings,
  describeRole,
  isUnreachable,
  readingsOf,
} from '~domain/members/readings.ts';
import { findInstancePool, freeBytesOf } from '~domain/resources/pools.ts';
import { loadPerThread, memoryShare, share } from '~domain/resources/usage.ts';
import { plainMessage } from '~domain/text/plain-message.ts';
import type { Look } from '~domain/verdict/look.ts';
import type { Instance } from '~wire/instance.ts';
import type { StatusHistory } from '~wire/series.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import type { Column } from '#web/core/url/overview.ts';
import { type Filter, type Sort, type SortKey, filterRows, sortRows } from '#web/lib/rows.ts';
import { versionOf } from '#web/lib/status/member-version.ts';
import { compareNatural } from '#web/lib/text/natural.ts';

/** The age of a row's oldest figure, and the column that shows it. */
export type RowAge = { column: Column; reading: Freshness };

export type MemberRow = {
  member: Member;
  snapshot: ClusterSnapshot;
  conclusion: MemberConclusion;
  lxd: ReturnType<typeof reportedStatusOf>;
  probeStatus: ReturnType<typeof probeStatusOf>;
  readings: MemberReadings;
  hostsRollcall: boolean;
  /** True if the member is down, fails its probe or waits for an upgrade, so that its last values no longer describe it. */
  unreachable: boolean;
  /** True if the member changed in the last few seconds. */
  changed: boolean;
  /** False if the cluster has too many instances to load their names. */
  namesInstances: boolean;
  /** The last 24 hours of all members. Undefined while it loads, and null if it is unavailable. */
  history: StatusHistory | null | undefined;
  /** Set if the row shows one age for all of its figures. */
  age: RowAge | null;
};

/** Returns the fields that depend only on the snapshot. */
export const toRow = (
  member: Member,
  snapshot: ClusterSnapshot,
  nowMs: number,
  look?: Look,
): Omit<MemberRow, 'changed' | 'namesInstances' | 'history' | 'age'> => ({
  member,
  snapshot,
  conclusion: conclusionOf(member, snapshot, nowMs, look === 'unreachable'),
  lxd: reportedStatusOf(member, snapshot, nowMs),
  probeStatus: probeStatusOf(member.probe, snapshot, nowMs),
  readings: readingsOf(member, snapshot, nowMs),
  hostsRollcall: snapshot.cluster.ownHost?.member === member.server_name,
  unreachable: isUnreachable(member, snapshot, nowMs),
});

/** The figures of a failed member all end with its failure, so they share one age, which follows the last of them. */
export function rowAgeOf(
  { unreachable, readings }: ReturnType<typeof toRow>,
  columns: readonly Column[],
): RowAge | null {
  const byColumn: Partial<Record<Column, Freshness | null>> = {
    memory: readings.memory,
    storage: readings.pool,
  };
  const column = columns.findLast((each) => byColumn[each]);
  if (!unreachable || column === undefined) return null;
  const timesMs = columns.flatMap((each) => byColumn[each] ?? []).map(({ atMs }) => atMs);
  const atMs = timesMs.every((each) => each !== null) ? Math.min(...timesMs) : null;
  return { column, reading: { isCurrent: false, atMs } };
}

/** A longer list would be too large to load again after every change. */
const MAX_NAMED_INSTANCES = 500;

export function namesInstances({ members }: ClusterSnapshot): boolean {
  const counts = members.flatMap(({ vitals }) => vitals.instances ?? []);
  return (
    counts.length > 0 && counts.reduce((sum, each) => sum + totalInstances(each), 0) <= MAX_NAMED_INSTANCES
  );
}

/** Roles that the Database column already covers. */
const DATABASE_ROLES: ReadonlySet<string> = new Set([
  'database',
  'database-leader',
  'database-voter',
  'database-standby',
]);

export const otherRoles = (member: Member): string[] =>
  member.roles.filter((role) => !DATABASE_ROLES.has(role));

const PROBE_STATES: ReadonlySet<string> = new Set(['silent', 'wrong', 'waiting']);

/**
 * Returns the statuses to filter by. The first is the one that is counted, and a failed probe overrides Online.
 * Stale statuses still match, so that the filter results do not change as data ages.
 */
export function statusesOf({ status, probe, upgrade }: Member): [string, ...string[]] {
  const state = upgrade === 'waiting' ? upgrade : probe.state;
  if (!PROBE_STATES.has(state)) return [status];
  return status === 'Online' ? [state] : [state, status];
}

/** Counts each member once. Reported statuses come before probe states. */
export function countStatuses(members: readonly Member[]): [status: string, count: number][] {
  const counts = new Map<string, number>();
  for (const [status] of members.map(statusesOf)) counts.set(status, (counts.get(status) ?? 0) + 1);
  return [...counts].toSorted(
    ([a], [b]) => Number(PROBE_STATES.has(a)) - Number(PROBE_STATES.has(b)) || compareNatural(a, b),
  );
}

/** Returns the fields that the text filter searches. Measurements are left out, because matches would come and go. */
const searchFieldsOf = ({
  member,
  conclusion,
  probeStatus,
  readings,
  hostsRollcall,
}: ReturnType<typeof toRow>): string[] => [
  member.server_name,
  hostsRollcall ? 'runs Rollcall' : '',
  conclusion.word,
  conclusion.note ?? '',
  probeStatus.state === 'answering' ? '' : probeStatus.word,
  member.status,
  member.message,
  plainMessage(member.message),
  member.url,
  member.architecture,
  member.failure_domain,
  member.description,
  describeRole(readings.role),
  versionOf(member) ?? '',
  ...member.roles,
  ...member.groups,
];

export const filterMembers = (
  snapshot: ClusterSnapshot,
  filter: Filter,
  nowMs: number,
  instances: readonly Pick<Instance, 'project' | 'name' | 'location'>[],
): Member[] =>
  filterRows(snapshot.members, filter, statusesOf, (member) => [
    ...searchFieldsOf(toRow(member, snapshot, nowMs)),
    ...instances.filter(({ location }) => location === member.server_name).map(qualifiedName),
  ]);

const ROLE_ORDER = { leader: 0, voter: 1, 'stand-by': 2, spare: 3 } as const;

/** Sort key for each column. Unreachable members sort after reachable ones, and unknown metrics sort last. */
const SORT_KEYS: Readonly<
  Record<Exclude<Column, 'status'>, (member: Member, snapshot: ClusterSnapshot) => SortKey>
> = {
  name: (member) => member.server_name,
  seen: ({ probe }) => (probe.state === 'answering' ? (probe.latencyMs ?? 0) : Number.MAX_VALUE),
  database: (member) => ROLE_ORDER[databaseRole(member.roles)],
  load: ({ vitals }) => loadPerThread(vitals) ?? vitals.load?.[0] ?? null,
  memory: ({ vitals }) => memoryShare(vitals),
  available: ({ vitals: { memory } }) =>
    memory === null || memory.usedBytes === null ? null : memory.totalBytes - memory.usedBytes,
  committed: ({ vitals }) => vitals.memory?.committedBytes ?? null,
  'pool-free': ({ vitals }, { pools }) => {
    const pool = findInstancePool(vitals, pools);
    return pool && freeBytesOf(pool);
  },
  storage: ({ vitals: { fullestPool } }) =>
    fullestPool === null ? null : share(fullestPool.usedBytes, fullestPool.totalBytes),
  instances: ({ vitals }) =>
    (vitals.instances?.unknown ?? 0) > 0 ? null : (vitals.instances?.running ?? null),
  uptime: ({ vitals }) => vitals.uptimeS,
  roles: (member) => otherRoles(member).join(', '),
  'failure-domain': (member) => member.failure_domain,
  groups: (member) => member.groups.toSorted(compareNatural).join(', '),
  version: (member) => versionOf(member) ?? '',
  kernel: ({ host }) => host?.kernel || null,
  // The history has no order of its own, so it sorts by name.
  history: (member) => member.server_name,
  architecture: (member) => member.architecture,
  description: (member) => member.description,
  url: (member) => member.url,
  message: (member) => plainMessage(member.message),
};

/** Ties are sorted by name. */
export function sortMembers(
  members: readonly Member[],
  { column, descending, worstFirst }: Sort<Column | null>,
  snapshot: ClusterSnapshot,
  nowMs: number,
): Member[] {
  const keyOf = (member: Member): SortKey => {
    if (column === null) return -memberSeverity(member, snapshot, nowMs);
    if (column === 'status') return conclusionOf(member, snapshot, nowMs).word;
    const isBlank = (column === 'load' || column === 'uptime') && isUnreachable(member, snapshot, nowMs);
    return isBlank ? null : SORT_KEYS[column](member, snapshot);
  };
  const sorted = sortRows(
    sortRows(members, ({ server_name }) => server_name, false),
    keyOf,
    descending,
  );
  return worstFirst ? sortRows(sorted, (member) => memberSeverity(member, snapshot, nowMs), true) : sorted;
}

/** Unhealthy members come first, then voters. */
export const sortForGroups = (
  members: readonly Member[],
  snapshot: ClusterSnapshot,
  nowMs: number,
): Member[] =>
  sortMembers(members, { column: 'database', descending: false, worstFirst: true }, snapshot, nowMs);
