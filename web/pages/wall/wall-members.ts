/** Builds the icons and short labels for members on the wall. */
import { memberState } from '~domain/members/conclusion.ts';
import type { Detected } from '~domain/problems/kind.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { flapCount } from '~domain/problems/flapping.ts';
import { isEvacuationIncomplete } from '~domain/maintenance/maintenance.ts';
import { statusStart } from '~domain/members/outage-start.ts';
import { isLeader } from '~domain/database/roles.ts';
import { unreachableSinceMs } from '~domain/instances/unknown-instances.ts';
import { openProblems } from '~domain/problems/reasons.ts';
import { isSensed } from '~domain/problems/sensed.ts';
import { situationOf } from '~domain/problems/situation.ts';
import type { InstanceState } from '~wire/instance-states.ts';
import type { ClusterSnapshot, Member, Probe } from '~wire/snapshot.ts';
import {
  type ProbeStatus,
  type StatusShapeKind,
  formatLatency,
  reportedStatusOf,
  probeStatusOf,
  shapeOf,
  memberSeverity,
  severityOf,
} from '~domain/members/member-status.ts';
import { hostedProblemLabels } from './hosted-problems.ts';
import type { ChangeMark } from './marks.ts';
import { type WallInstances, wallInstances } from './wall-instances.ts';
import { type WallMetric, wallMetrics } from './wall-metrics.ts';

/**
 * A status icon. `past` marks stale data, which is drawn without color. A stale Online status is drawn as
 * unknown.
 */
export type MemberShape = { shape: StatusShapeKind; past: boolean };

export type WallMember = {
  name: string;
  /** The reported status, without the probe result. */
  lxd: MemberShape;
  /** The worse of the reported status and the probe result. */
  worse: MemberShape;
  /** The reported status, with its duration unless it is Online. Stale data reads "was ...". */
  status: string;
  /** The status without its duration. */
  shortStatus: string;
  /** The probe result, longest first, if it is current and the status is not. It then leads the tile. */
  probeHeadlines: readonly string[];
  /** The latency, or the reason why there is none. */
  probeLabel: string;
  probeState: ProbeStatus['state'];
  /** Whether the latency is high compared with this member's baseline. */
  slow: boolean;
  /** The current probe failure, or the last known one if the data is stale. */
  probeProblem: ProbeProblem;
  /** False if the member is unreachable or the member list is stale, because the role may have moved. */
  leader: boolean;
  /** Excludes unknown and stale metrics. Empty if the member is unreachable. */
  metrics: WallMetric[];
  instances: WallInstances | null;
  /** Whether the verdict reports the member's memory or storage as full. */
  isFull: boolean;
  /** Labels for the problems of the member and its pools, networks and instances, longest first. */
  hostedLabels: readonly string[];
  /** Whether a labeled problem concerns something other than an instance. */
  hasResourceProblem: boolean;
  /** Null if the member has not changed recently. */
  mark: ChangeMark | null;
  /** Higher is worse. Zero means no problem in the latest data. */
  severity: number;
};

const PROBE_LABELS: Readonly<Record<Exclude<ProbeStatus['state'], 'answering'>, string>> = {
  silent: 'unreachable',
  wrong: 'bad response',
  pending: 'not probed yet',
  unknown: 'no data',
};

/** Labels for a stale probe result. */
const STALE_PROBE_LABELS: Readonly<Record<NonNullable<ProbeProblem>, string>> = {
  silent: 'was unreachable',
  wrong: 'had a bad response',
};

const PROBE_HEADLINES = {
  silent: ['Unreachable', 'No reply'],
  wrong: ['Bad response', 'Bad reply'],
} as const;

/** Labels for the narrowest tiles. */
const SHORT_PROBE_LABELS: Readonly<Record<NonNullable<ProbeProblem>, string>> = {
  silent: 'no reply',
  wrong: 'bad reply',
};

/** A flapping member needs attention regardless of its current status. */
const FLAPPING_SEVERITY = 35;
const HOSTED_SEVERITY = 30;
const FULL_SEVERITY = 25;

/** `stale` is true when the verdict is unknown. No member may then appear to be live. */
type WallContext = {
  snapshot: ClusterSnapshot;
  nowMs: number;
  stale: boolean;
  marks: ReadonlyMap<string, ChangeMark>;
  /** The result of `memberFaults`. */
  faults?: readonly Detected[];
  list?: readonly InstanceState[];
};

export function toWallMembers(members: readonly Member[], context: WallContext): WallMember[] {
  const lastProblemOf = lastProbeProblem(context.snapshot);
  const ofInstances = openProblems(situationOf(context.snapshot, context.nowMs)).filter(
    (each) =>
      each.subject.kind === 'instance' &&
      !each.awaitsEvidence &&
      !(isSensed(each) && each.level === 'notice'),
  );
  const problems = Map.groupBy(ofInstances, ({ subject }) => subject.member);
  const faults = Map.groupBy(context.faults ?? [], ({ subject }) => subject.member);
  return members.map((member) => {
    const name = member.server_name;
    return toWallMember(member, context, lastProblemOf, problems.get(name) ?? [], faults.get(name) ?? []);
  });
}

function toWallMember(
  member: Member,
  { snapshot, nowMs, stale, marks, list: all = [] }: WallContext,
  lastProblemOf: ReturnType<typeof lastProbeProblem>,
  problems: readonly Detected[],
  faults: readonly Detected[],
): WallMember {
  const { probe } = member;
  const lxd = reportedStatusOf(member, snapshot, nowMs);
  const probeStatus = probeStatusOf(probe, snapshot, nowMs);
  const { state } = probeStatus;
  const mark = marks.get(member.server_name) ?? null;
  const flaps = (mark?.flapping ?? null) !== null;
  // The tile's metrics show the problems that have a percentage.
  const labeled = faults.filter(({ params }) => !('percent' in params));
  const isFull = labeled.length < faults.length;
  const hostedLabels = lxd.stale ? [] : hostedProblemLabels(labeled);
  const probeProblem = lxd.stale ? lastProblemOf(probe) : probeProblemOf(state);
  const shape = lxd.stale ? shapeOf(member.status) : lxd.shape;
  // A probe failure can be current even when the member list is stale.
  const past = lxd.stale && (stale || probeProblemOf(state) === null);
  const probeLabel = formatProbe(member, state, probeProblem);
  const isLive = !stale && unreachableSinceMs(member) === null;
  const isObserved = isLive && !lxd.stale;
  const list = all.filter(({ location }) => location === member.server_name);
  const worse = lxd.stale
    ? lastKnownShape(shape, probeProblem, flaps || isFull || probeStatus.slow === true)
    : memberState(member, snapshot, nowMs, flaps || faults.length > 0 || isEvacuationIncomplete(member));
  return {
    name: member.server_name,
    lxd: toMemberShape(shape, lxd.stale),
    worse: toMemberShape(worse === 'online' && state === 'unknown' ? 'unknown' : worse, past),
    status: lxd.stale ? `was ${member.status}` : formatStatus(member, lxd.word, mark, snapshot, nowMs),
    shortStatus: lxd.stale ? `was ${member.status}` : lxd.word,
    probeHeadlines: lxd.stale && !stale ? formatProbeHeadlines(probe, state, probeProblem, nowMs) : [],
    probeLabel,
    probeState: state,
    slow: probeStatus.slow === true,
    probeProblem,
    leader: isObserved && isLeader(member.roles),
    metrics: isLive ? wallMetrics(member.vitals, snapshot, nowMs) : [],
    instances: wallInstances(member.vitals.instances, { frame: snapshot, nowMs, isObserved, problems, list }),
    isFull,
    hostedLabels,
    hasResourceProblem: labeled.some(({ subject }) => subject.kind !== 'instance'),
    mark,
    severity: Math.max(
      lxd.stale ? severityOf(shape, probeProblem ?? 'answering') : memberSeverity(member, snapshot, nowMs),
      flaps ? FLAPPING_SEVERITY : 0,
      hostedLabels.length > 0 ? HOSTED_SEVERITY : 0,
      isFull ? FULL_SEVERITY : 0,
    ),
  };
}

export const toMemberShape = (shape: StatusShapeKind, past: boolean): MemberShape => ({
  shape: past && shape === 'online' ? 'unknown' : shape,
  past,
});

/** `hasWarning` is true if the member is flapping, full or slow. */
function lastKnownShape(
  shape: StatusShapeKind,
  probeProblem: ProbeProblem,
  hasWarning: boolean,
): StatusShapeKind {
  if (probeProblem === 'silent') return 'offline';
  if (probeProblem === 'wrong' && shape !== 'offline') return 'attention';
  return shape === 'online' && hasWarning ? 'attention' : shape;
}

function formatStatus(
  member: Member,
  word: string,
  mark: ChangeMark | null,
  snapshot: ClusterSnapshot,
  nowMs: number,
): string {
  const flapping = mark?.flapping ?? null;
  if (flapping !== null) return `${word}, flapped ${flapping.times}x`;
  if (shapeOf(member.status) === 'online') return word;
  return `${word} ${formatDuration(nowMs - statusStart(member, snapshot).atMs)}`;
}

function formatProbeHeadlines(
  { since }: Probe,
  state: ProbeStatus['state'],
  problem: ProbeProblem,
  nowMs: number,
): string[] {
  if (state === 'answering') return ['Responds'];
  if (problem === null || problem !== state) return [];
  const [word, shortWord] = PROBE_HEADLINES[problem];
  return [`${word} ${formatDuration(nowMs - since.atMs)}`, word, shortWord];
}

function formatProbe({ probe }: Member, state: ProbeStatus['state'], probeProblem: ProbeProblem): string {
  if (state === 'answering') return `${probe.slow ? 'slow: ' : ''}${formatLatency(probe.latencyMs)}`;
  return state === 'unknown' && probeProblem !== null
    ? STALE_PROBE_LABELS[probeProblem]
    : PROBE_LABELS[state];
}

/** Returns labels for the member's current or last known problem, from longest to shortest. */
export function problemLabels({
  lxd,
  worse,
  status,
  shortStatus,
  probeHeadlines,
  probeLabel,
  probeState,
  probeProblem,
  mark,
  isFull,
  hostedLabels,
  metrics,
}: WallMember): string[] {
  const flapping = mark?.flapping ?? null;
  if (flapping !== null) return [`flapped ${flapCount(flapping)}`, `flapped ${flapping.times}x`];
  if (probeProblem !== null && probeHeadlines.length > 0)
    return [`${probeHeadlines[0]}, ${status}`, ...probeHeadlines];
  if (lxd.shape === 'online' || lxd.shape === 'unknown') {
    if (hostedLabels.length > 0 && probeProblem === null) return [...hostedLabels];
    if (isFull && probeProblem === null) return [fullest(metrics)];
    const before = lxd.past ? [`${status}, ${probeLabel}`] : [];
    return probeProblem === null
      ? [probeLabel]
      : [...before, probeLabel, `${worse.past ? 'had ' : ''}${SHORT_PROBE_LABELS[probeProblem]}`];
  }
  const probeNote =
    unexpectedProbeLabel(lxd.shape, probeState, probeProblem, probeLabel) ??
    (lxd.shape === 'evacuated' ? hostedLabels[0] : undefined);
  return probeNote === undefined
    ? [status, shortStatus]
    : [`${status}, ${probeNote}`, `${shortStatus}, ${probeNote}`, shortStatus];
}

/**
 * Returns labels for a problem that the reported status does not show, from longest to shortest. Instance
 * problems are left out if the tile has an instance section.
 */
export function statusNotes(member: WallMember, showsInstances: boolean): string[] {
  const { probeLabel, probeState, probeProblem, slow, hostedLabels, hasResourceProblem, isFull } = member;
  if (probeProblem !== null)
    return [probeLabel, `${probeState === 'unknown' ? 'had ' : ''}${SHORT_PROBE_LABELS[probeProblem]}`];
  if (probeState === 'silent' || probeState === 'wrong') return [probeLabel, SHORT_PROBE_LABELS[probeState]];
  if (member.lxd.shape === 'offline' && probeState === 'answering') return ['reachable'];
  if (hostedLabels.length > 0 && (hasResourceProblem || !showsInstances)) return [...hostedLabels];
  if (isFull) return [fullest(member.metrics)];
  return slow ? [probeLabel, 'slow'] : [];
}

/** Returns a label such as `disk 97%`. */
function fullest(metrics: readonly WallMetric[]): string {
  const [highest] = metrics
    .filter(({ kind }) => kind === 'mem' || kind === 'disk')
    .toSorted((a, b) => (b.utilization ?? 0) - (a.utilization ?? 0));
  return highest === undefined ? 'full' : `${highest.kind} ${highest.value}`;
}

/** Returns the probe result if the reported status does not already imply it, otherwise null. */
function unexpectedProbeLabel(
  shape: StatusShapeKind,
  probeState: ProbeStatus['state'],
  probeProblem: ProbeProblem,
  probeLabel: string,
): string | null {
  if (probeProblem === 'wrong') return probeLabel;
  if (shape === 'offline') return probeState === 'answering' ? 'reachable' : null;
  return probeProblem === 'silent' ? probeLabel : null;
}

/** Counts the instances that the tiles show as in error, which excludes stale and unknown ones. */
export function countInstancesInError(snapshot: ClusterSnapshot, nowMs: number, stale: boolean): number {
  const hosts = snapshot.members.filter(({ vitals }) => (vitals.instances?.error ?? 0) > 0);
  return toWallMembers(hosts, { snapshot, nowMs, stale, marks: new Map() })
    .flatMap(({ instances }) => instances?.groups ?? [])
    .reduce((sum, { status, count }) => sum + (status === 'Error' ? count : 0), 0);
}

/** Returns the members with problems, worst first. */
export const membersWithProblems = (members: readonly WallMember[]): WallMember[] =>
  members.filter((member) => member.severity > 0).toSorted((a, b) => b.severity - a.severity);

/** Null means that the probe found no problem. */
type ProbeProblem = 'silent' | 'wrong' | null;

const probeProblemOf = (state: Probe['state'] | 'unknown'): ProbeProblem =>
  state === 'silent' || state === 'wrong' ? state : null;

/**
 * Returns a function that finds a member's probe failure while the member list is stale. If no member
 * responds, Rollcall has probably lost its connection to the cluster, so it counts only failures that began
 * before the list was last fetched.
 */
function lastProbeProblem(snapshot: ClusterSnapshot): (probe: Probe) => ProbeProblem {
  const anyReachable = snapshot.members.some(({ probe }) => probe.state === 'answering');
  const listedAtMs = snapshot.parts.members.observedAtMs ?? -Infinity;
  return ({ state, since }) => (anyReachable || since.atMs <= listedAtMs ? probeProblemOf(state) : null);
}
