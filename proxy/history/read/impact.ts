/** Finds the instances that an outage or an incident affected. */
import { instanceKey } from '../../domain/instances/instance-events.ts';
import { isRunningStatus } from '../../domain/instances/instance-expectation.ts';
import { DETECTION_MS } from '../../domain/members/reboot.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import { type UnreachableCause, diagnoseUnreachable } from '../../domain/members/unreachable.ts';
import type { HistoryReader } from '../history.ts';
import { unwrap } from './store-reads.ts';
import type { Instance } from '../../wire/instance.ts';
import type { AffectedInstance } from '../../wire/review.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import { parseQualifiedName } from '../../domain/activity/problem-changes.ts';
import {
  endOf,
  isMemberOutage,
  knownDuration,
  knownUntil,
  overlaps,
} from '../../domain/problems/interval.ts';
import { isSensed } from '../../domain/problems/sensed.ts';
import type { ProblemRecord } from '../../wire/problem.ts';

export type MemberImpact = {
  member: string;
  /** Whether the member refused connections, which means that its host was up. */
  isDaemonOnly: boolean;
  /** Null if unknown. */
  hostRebooted: boolean | null;
  instances: AffectedInstance[];
};

type Downtime = { member: string; fromMs: number; toMs: number };

/** Views are slow to read. Without `view`, a daemon's outage is not told from its host's. */
type Past = Pick<HistoryReader, 'instances'> & Partial<Pick<HistoryReader, 'view'>>;

/** A clean shutdown stops the instances within this time before the daemon exits. */
const SHUTDOWN_MS = 2 * MINUTE_MS;

/**
 * A host that shuts down or boots also refuses connections for a short time, so a downtime is checked at
 * several points.
 */
const SAMPLES = [0, 0.25, 0.5, 0.75];

/** The times are on a grid, so that members that fail together share their reads. */
function sampleTimes({ fromMs, toMs }: Downtime): number[] {
  const stepMs = 2 ** Math.floor(Math.log2(Math.max(1, Math.min((toMs - fromMs) / 8, MINUTE_MS))));
  return SAMPLES.map((share) => Math.ceil((fromMs + (toMs - fromMs) * share) / stepMs) * stepMs);
}

/** Reads each member at the time of its own longest downtime, because members rarely fail at once. */
export async function readMemberImpact(
  past: Past,
  problems: readonly ProblemRecord[],
  records: readonly ProblemRecord[],
  nowMs: number,
): Promise<MemberImpact[]> {
  const snapshots = new Map<number, ClusterSnapshot>();
  const impacts: MemberImpact[] = [];
  const byKey = Map.groupBy(problems, ({ key }) => key);
  const workloads = records.filter(({ code }) => code === 'workload-down' || code === 'rebooted');
  // If all members fail together, only their workloads are recorded by member.
  const ofCluster = workloads.filter((each) =>
    byKey
      .get(each.causedBy ?? '')
      ?.some((cause) => !isMemberOutage(cause) && overlaps(each, cause.since.atMs, endOf(cause))),
  );
  const outages = [
    ...problems.filter((each) => isMemberOutage(each) || each.code === 'rebooted'),
    ...ofCluster,
  ];
  for (const [member, own] of Map.groupBy(outages, ({ subject }) => subject.member ?? '')) {
    const outage =
      own.find(({ end }) => end?.outcome === 'removed') ??
      own.reduce((a, b) => (knownDuration(b, nowMs) > knownDuration(a, nowMs) ? b : a));
    const downtime = { member, fromMs: outage.since.atMs, toMs: knownUntil(outage, nowMs) };
    // The instances of a host that rebooted in a data gap are first read after its return.
    const untilMs = endOf(outage) + (outage.code === 'rebooted' ? DETECTION_MS : 0);
    const related = workloads.filter(
      (each) => each.subject.member === member && overlaps(each, downtime.fromMs, untilMs),
    );
    const workload = related.findLast(({ code }) => code === 'workload-down');
    const reboot = related.findLast(({ code }) => code === 'rebooted');
    // After a data gap, the workload lacks the instances that were back before Rollcall was.
    const params = { ...workload?.params, ...(!workload?.since.witnessed && reboot?.params) };
    const hostRebooted = typeof params['hostRebooted'] === 'boolean' ? params['hostRebooted'] : null;
    const causes = new Set<UnreachableCause>();
    for (const atMs of sampleTimes(downtime)) {
      if (hostRebooted === true || past.view === undefined) break;
      const snapshot = snapshots.get(atMs) ?? (await unwrap(past.view(atMs))).view.snapshot;
      snapshots.set(atMs, snapshot);
      const members = snapshot.members.filter(({ server_name }) => server_name === member);
      for (const { cause } of diagnoseUnreachable(members, snapshot, snapshot.observedAtMs))
        causes.add(cause);
      if (causes.has('no-response')) break;
    }
    // An undetermined sample is no contradiction: a killed daemon often resets the first probe.
    const isRefused = causes.has('daemon-down') || causes.has('daemon-down-idle');
    const isDaemonOnly = isRefused && !causes.has('no-response');
    const instances = new Map(
      (await readInstances(past, downtime, isDaemonOnly)).map((each) => [instanceKey(each), each]),
    );
    // Only a forced removal succeeds while a member is down, and it drops the stopped instances too.
    const lost =
      outage.end?.outcome === 'removed'
        ? (await unwrap(past.instances(member, outage.end.atMs - 1)))?.value
        : null;
    const removed = (lost ?? []).map(({ project, name }): Fate => ({ project, name, outcome: 'removed' }));
    for (const fate of [...fatesOf(params, [...instances.values()]), ...removed])
      instances.set(instanceKey(fate), {
        member,
        effect: 'unknown',
        ...instances.get(instanceKey(fate)),
        ...fate,
      });
    impacts.push({ member, isDaemonOnly, hostRebooted, instances: [...instances.values()] });
  }
  return impacts;
}

/** Returns each instance once. Downtime takes precedence over other problems. */
export const distinctInstances = (affected: readonly AffectedInstance[]): AffectedInstance[] =>
  [...Map.groupBy(affected, instanceKey).values()].flatMap(
    (same) => same.find(({ effect }) => effect !== 'degraded') ?? same.slice(0, 1),
  );

/** Mildest first. The record of a member's workload lists its instances under these names. */
export const OUTCOMES = ['keptRunning', 'restarted', 'failed', 'healed', 'removed'] as const;

type Fate = Required<Pick<AffectedInstance, 'project' | 'name' | 'outcome'>>;

function fatesOf(params: ProblemRecord['params'], instances: readonly AffectedInstance[]): Fate[] {
  const namesIn = (list: string): string[] => (Array.isArray(params[list]) ? params[list] : []);
  const fates = OUTCOMES.flatMap((outcome) =>
    namesIn(outcome).map((each) => ({ ...parseQualifiedName(each), outcome })),
  );
  const named = new Set(fates.map(instanceKey));
  const rest = instances.filter((each) => !named.has(instanceKey(each)));
  // The lists are capped. The counts show whether all instances that they omit had the same outcome.
  const outcome = OUTCOMES.find((list) => params[`${list}Count`] === namesIn(list).length + rest.length);
  return outcome === undefined ? fates : [...fates, ...rest.map((each) => ({ ...each, outcome }))];
}

const lastStatus = ({ status, lastKnown }: Instance): string => lastKnown?.status ?? status;

async function readInstances(
  past: Past,
  { member, fromMs, toMs }: Downtime,
  isDaemonOnly: boolean,
): Promise<AffectedInstance[]> {
  const listAt = async (atMs: number): Promise<Map<string, Instance>> => {
    const list = (await unwrap(past.instances(member, atMs)))?.value ?? [];
    return new Map(list.map((instance) => [instanceKey(instance), instance]));
  };
  const [earlier, before, during] = await Promise.all([
    listAt(fromMs - SHUTDOWN_MS),
    listAt(fromMs - 1),
    listAt(Math.floor((fromMs + toMs) / 2)),
  ]);
  return [...new Map([...during, ...before])].flatMap(([key, instance]): AffectedInstance[] => {
    const { project, name } = instance;
    // The list at the start can predate the stops of a clean shutdown, so prefer a later last known state.
    const status = during.get(key)?.lastKnown?.status ?? lastStatus(instance);
    if (isRunningStatus(status))
      return [{ project, name, member, effect: isDaemonOnly ? 'probably-running' : 'unknown' }];
    const wasRunning = isRunningStatus(instance.status) || isRunningStatus(earlier.get(key)?.status ?? '');
    return status === 'Stopped' && wasRunning ? [{ project, name, member, effect: 'stopped' }] : [];
  });
}

/** Returns the instances that had a problem of their own, or that use an unavailable pool or network. */
export async function readProblemImpact(
  past: Past,
  problems: readonly ProblemRecord[],
): Promise<AffectedInstance[]> {
  const affected: AffectedInstance[] = [];
  for (const problem of new Map(problems.map((each) => [each.key, each])).values()) {
    const { subject, code, since } = problem;
    const { kind, name, member, project = 'default' } = subject;
    if (name === null) continue;
    if (kind === 'instance')
      affected.push({ project, name, member, effect: isSensed(problem) ? 'degraded' : 'problem' });
    if (member === null || code !== `${kind}-unavailable`) continue;
    for (const each of (await unwrap(past.instances(member, since.atMs)))?.value ?? []) {
      const isInProject = project === 'default' || each.project === project;
      if (isInProject && (kind === 'pool' ? each.pools : each.networks)?.includes(name) === true)
        affected.push({ project: each.project, name: each.name, member, effect: 'dependent' });
    }
  }
  return affected;
}
