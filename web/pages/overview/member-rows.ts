/** Filters and sorts members, and builds the rows of the members table. */
import { databaseRole } from '~domain/database/roles.ts';
import type { ClusterSnapshot, Member, Since, SlowPolls, SnapshotFrame } from '~wire/snapshot.ts';
import type { StatusHistory } from '~wire/series.ts';
import { memoryShare, share } from '~domain/resources/usage.ts';
import {
  describeStatusConflict,
  failureLabel,
  reportedStatusOf,
  probeStatusOf,
  memberSeverity,
} from '~domain/members/member-status.ts';
import { statusStart } from '~domain/members/outage-start.ts';
import { plainMessage } from '~domain/text/plain-message.ts';
import { compareNatural } from '../../lib/natural.ts';
import { type Filter, type Sort, type SortKey, filterRows, sortRows } from '../../lib/rows.ts';
import type { Column } from '../../url/overview.ts';

export type MemberRow = {
  member: Member;
  lxd: ReturnType<typeof reportedStatusOf>;
  /** For an Offline member, the start of its outage. */
  statusSince: Since;
  probeStatus: ReturnType<typeof probeStatusOf>;
  databaseRole: ReturnType<typeof databaseRole>;
  /** Explains a disagreement between the reported status and the probe. Null if they agree. */
  contradiction: string | null;
  /** The status of the low-frequency polls that fetch the metrics. */
  rings: SlowPolls;
  thresholds: SnapshotFrame['thresholds'];
  hostsRollcall: boolean;
  /** True if the member changed in the last few seconds. */
  changed: boolean;
  /** True if the member is down or fails its probe, so that its last values no longer describe it. */
  unreachable: boolean;
  /** The last 24 hours of all members. Undefined while it loads, and null if it is unavailable. */
  history?: StatusHistory | null | undefined;
};

export function toRow(member: Member, frame: SnapshotFrame, nowMs: number, changed = false): MemberRow {
  const lxd = reportedStatusOf(member, frame, nowMs);
  const probeStatus = probeStatusOf(member.probe, frame, nowMs);
  return {
    member,
    lxd,
    statusSince: statusStart(member, frame),
    probeStatus,
    databaseRole: databaseRole(member.roles),
    contradiction: describeStatusConflict(member, frame, nowMs),
    rings: frame.rings,
    thresholds: frame.thresholds,
    hostsRollcall: frame.cluster.ownHost?.member === member.server_name,
    changed,
    unreachable: isUnreachable(member, frame, nowMs),
  };
}

export function isUnreachable(member: Member, frame: SnapshotFrame, nowMs: number): boolean {
  const { state } = probeStatusOf(member.probe, frame, nowMs);
  if (state === 'silent' || state === 'wrong') return true;
  return state !== 'answering' && reportedStatusOf(member, frame, nowMs).shape === 'offline';
}

/** Returns when the oldest of an unreachable member's remaining metrics was read, or null if it has none. */
export function lastReadAtMs({ member: { vitals }, unreachable }: MemberRow): number | null {
  if (!unreachable) return null;
  const { memory, fullestPool, resourcesAtMs, stateAtMs, poolsAtMs } = vitals;
  const times = [
    memory && (memory.usedBytes === null ? stateAtMs : resourcesAtMs),
    fullestPool && poolsAtMs,
  ].filter((atMs) => atMs !== null);
  return times.length === 0 ? null : Math.min(...times);
}

/**
 * Returns the extra lines of a row: the message for an abnormal status with the cause of a failed probe, and
 * any disagreement with the probe.
 */
export function detailLinesOf(row: MemberRow): string[] {
  const { member, lxd, contradiction: disagreement } = row;
  const message = lxd.stale || lxd.shape === 'online' ? '' : plainMessage(member.message);
  const evidence = [message, probeLabelOf(row).cause ?? ''].filter((part) => part !== '').join(' · ');
  return [evidence, disagreement ?? ''].filter((line) => line !== '');
}

/** Splits the longest common probe failure into a label for its cell and a cause for the line below. */
export function probeLabelOf({ member, probeStatus }: MemberRow): { word: string; cause: string | null } {
  return probeStatus.state === 'silent' && member.probe.failure?.kind === 'tls-timeout'
    ? { word: failureLabel('timeout'), cause: 'TLS handshake timed out' }
    : { word: probeStatus.word, cause: null };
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

/**
 * Returns the statuses to filter by. The first is the one that is counted, and a failed probe overrides Online.
 * Stale statuses still match, so that the filter results do not change as data ages.
 */
export function statusesOf({ status, probe }: Member): [string, ...string[]] {
  if (probe.state !== 'silent' && probe.state !== 'wrong') return [status];
  return status === 'Online' ? [probe.state] : [probe.state, status];
}

/** Counts each member once. Reported statuses come before probe states. */
export function countStatuses(members: readonly Member[]): [status: string, count: number][] {
  const probeStates = new Set(['silent', 'wrong']);
  const counts = new Map<string, number>();
  for (const [status] of members.map(statusesOf)) counts.set(status, (counts.get(status) ?? 0) + 1);
  return [...counts].toSorted(
    ([a], [b]) => Number(probeStates.has(a)) - Number(probeStates.has(b)) || compareNatural(a, b),
  );
}

/** Returns the fields that the text filter searches. */
const searchFieldsOf = (member: Member): string[] => [
  member.server_name,
  member.status,
  member.message,
  member.url,
  member.architecture,
  member.failure_domain,
  member.description,
  databaseRole(member.roles),
  member.probe.version ?? '',
  ...member.roles,
  ...member.groups,
];

export const filterMembers = (members: readonly Member[], filter: Filter): Member[] =>
  filterRows(members, filter, statusesOf, searchFieldsOf);

const ROLE_ORDER = { leader: 0, voter: 1, 'stand-by': 2, spare: 3 } as const;

/** Sort key for each column. Unreachable members sort after reachable ones, and unknown metrics sort last. */
const SORT_KEYS: Readonly<Record<Column, (member: Member) => SortKey>> = {
  name: (member) => member.server_name,
  status: (member) => member.status,
  seen: ({ probe }) => (probe.state === 'answering' ? (probe.latencyMs ?? 0) : Number.MAX_VALUE),
  database: (member) => ROLE_ORDER[databaseRole(member.roles)],
  load: ({ vitals }) => vitals.load?.[0] ?? null,
  memory: ({ vitals }) => memoryShare(vitals),
  storage: ({ vitals: { fullestPool } }) =>
    fullestPool === null ? null : share(fullestPool.usedBytes, fullestPool.totalBytes),
  instances: ({ vitals }) =>
    (vitals.instances?.unknown ?? 0) > 0 ? null : (vitals.instances?.running ?? null),
  uptime: ({ vitals }) => vitals.uptimeS,
  roles: (member) => otherRoles(member).join(', '),
  'failure-domain': (member) => member.failure_domain,
  groups: (member) => member.groups.toSorted(compareNatural).join(', '),
  version: (member) => member.probe.version ?? '',
  // The history has no order of its own, so it sorts by name.
  history: (member) => member.server_name,
  architecture: (member) => member.architecture,
  description: (member) => member.description,
  url: (member) => member.url,
};

/** Ties are sorted by name. */
export function sortMembers(
  members: readonly Member[],
  { column, descending }: Sort<Column | null>,
  frame: SnapshotFrame,
  nowMs: number,
): Member[] {
  const keyOf = (member: Member): SortKey => {
    if (column === null) return -memberSeverity(member, frame, nowMs);
    const isBlank = (column === 'load' || column === 'uptime') && isUnreachable(member, frame, nowMs);
    return isBlank ? null : SORT_KEYS[column](member);
  };
  return sortRows(sortRows(members, SORT_KEYS.name, false), keyOf, descending);
}

export const visibleMembers = (
  snapshot: ClusterSnapshot,
  filter: Filter,
  sort: Sort<Column | null>,
  nowMs: number,
): Member[] => sortMembers(filterMembers(snapshot.members, filter), sort, snapshot, nowMs);
