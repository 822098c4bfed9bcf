/** Finds the instances that an outage or an incident affected. */

import { instanceKey } from '#core/domain/instances/instance-events.ts';
import { DETECTION_MS } from '#core/domain/members/reboot.ts';
import { indexByKey, indexProblems } from '#core/domain/problems/interval.ts';
import {
  UPGRADE_KEY,
  endOf,
  knownUntil,
  UNREACHABLE_KEY,
  isMemberOutage,
} from '#core/domain/problems/record.ts';
import { isFromSensor } from '#core/domain/problems/sensor-reading.ts';
import { distinctInstances } from '#core/domain/summary/incident-impact.ts';
import { mergePeriods } from '#core/domain/summary/intervals.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { AffectedInstance } from '#core/wire/review.ts';
import type { HistoryReader } from '../history.ts';
import { readListedImpact } from './listed-impact.ts';
import { type PoolPast, readPoolUsers } from './pool-users.ts';
import { unwrap } from './store-reads.ts';
import { type Downtime, type MemberImpact, type Period, type Transitions, impactOf } from './transitions.ts';

type Past = Pick<HistoryReader, 'instances' | 'transitions'>;

/** The results of an outage are recorded within this time after its last problem has ended. */
const SETTLE_MS = 2 * MINUTE_MS;

/** A member's outage, its workloads and reboots, and the period in which their results were recorded. */
type MemberOutage = Period & { outage: ProblemRecord; downtime: Downtime; related: ProblemRecord[] };

function memberOutages(
  problems: readonly ProblemRecord[],
  records: readonly ProblemRecord[],
  nowMs: number,
): MemberOutage[] {
  const problemsOf = indexByKey(problems);
  const workloads = records.filter(({ code }) => code === 'workload-down' || code === 'rebooted');
  // If all members fail together, only their workloads are recorded by member. An incident can also have a
  // workload without its member's outage, if that was too short.
  const withoutOutage = workloads.filter((each) => {
    const causes = problemsOf(each.causedBy ?? '', each);
    return causes.length === 0
      ? [UNREACHABLE_KEY, UPGRADE_KEY, ...(each.code === 'workload-down' ? [each.key] : [])].some(
          (key) => problemsOf(key, each).length > 0,
        )
      : !causes.every(isMemberOutage);
  });
  const outages = [
    ...problems.filter((each) => isMemberOutage(each) || each.code === 'rebooted'),
    ...withoutOutage,
  ];
  const workloadsIn = indexProblems(workloads);
  return outages.map((outage) => {
    const member = outage.subject.member ?? '';
    const fromMs = outage.since.atMs;
    // The instances of a host that rebooted in a data gap are first read after its return.
    const untilMs = endOf(outage) + (outage.code === 'rebooted' ? DETECTION_MS : 0);
    const related = workloadsIn(fromMs, untilMs).filter((each) => each.subject.member === member);
    const toMs = Math.min(nowMs, Math.max(...[outage, ...related].map(endOf)) + SETTLE_MS);
    return { fromMs, toMs, outage, related, downtime: { member, fromMs, toMs: knownUntil(outage, nowMs) } };
  });
}

/** Returns one entry for each member, with the worst results of its outages. */
export async function readMemberImpact(
  past: Past,
  problems: readonly ProblemRecord[],
  records: readonly ProblemRecord[],
  nowMs: number,
): Promise<MemberImpact[]> {
  const outages = memberOutages(problems, records, nowMs);
  const impacts = new Map<MemberOutage, MemberImpact>();
  // Outages that overlap share one read. The history between the others is skipped.
  for (const { fromMs, toMs } of mergePeriods(outages)) {
    const transitions = await unwrap(past.transitions(fromMs, toMs));
    for (const outage of outages.filter((each) => each.fromMs >= fromMs && each.toMs <= toMs))
      impacts.set(outage, await readOutageImpact(past, outage, transitions));
  }
  const all = outages.flatMap((outage) => impacts.get(outage) ?? []);
  return [...Map.groupBy(all, ({ member }) => member).values()].map((own) =>
    own.reduce((a, b) => ({
      member: a.member,
      isDaemonOnly: a.isDaemonOnly && b.isDaemonOnly,
      hostRebooted: a.hostRebooted === true || b.hostRebooted === true || (a.hostRebooted ?? b.hostRebooted),
      instances: distinctInstances([...a.instances, ...b.instances]),
    })),
  );
}

async function readOutageImpact(
  past: Past,
  { outage, downtime, related }: MemberOutage,
  { interruptions, members }: Transitions,
): Promise<MemberImpact> {
  const { member } = downtime;
  const versions = members.filter((each) => each.member.server_name === member);
  const impact =
    impactOf(downtime, versions, interruptions) ??
    (await readListedImpact(past, downtime, related, versions));
  const instances = new Map(impact.instances.map((each) => [instanceKey(each), each]));
  // Only a forced removal succeeds while a member is down, and it drops the stopped instances too.
  const lost =
    outage.end?.outcome === 'removed'
      ? (await unwrap(past.instances(member, outage.end.atMs - 1)))?.value
      : null;
  for (const { project, name } of lost ?? []) {
    const key = instanceKey({ project, name });
    instances.set(key, {
      project,
      name,
      member,
      effect: 'unknown',
      ...instances.get(key),
      outcome: 'removed',
    });
  }
  return { ...impact, instances: [...instances.values()] };
}

/** An instance that stopped with its member waits to be started, and a null reason means that nothing explains its stop. */
const isOffOnPurpose = ({ status, lastKnown, stoppedWithMember, reason }: Instance): boolean =>
  (lastKnown?.status ?? status) === 'Stopped' && stoppedWithMember === undefined && reason !== null;

/** Returns the instances that had a problem of their own, or that use a pool or network that failed. */
export async function readProblemImpact(
  past: Past & PoolPast,
  problems: readonly ProblemRecord[],
  nowMs: number,
): Promise<AffectedInstance[]> {
  const affected: AffectedInstance[] = [];
  for (const problem of new Map(problems.map((each) => [each.key, each])).values()) {
    const { subject, code, since } = problem;
    const { kind, name, member, project = 'default' } = subject;
    if (name === null) continue;
    if (kind === 'instance')
      affected.push({ project, name, member, effect: isFromSensor(problem) ? 'degraded' : 'problem' });
    if (member === null || code !== `${kind}-unavailable`) continue;
    for (const each of (await unwrap(past.instances(member, since.atMs)))?.value ?? []) {
      if (isOffOnPurpose(each)) continue;
      const isInProject = project === 'default' || each.project === project;
      if (isInProject && (kind === 'pool' ? each.pools : each.networks)?.includes(name) === true)
        affected.push({ project: each.project, name: each.name, member, effect: 'dependent' });
    }
  }
  return [...affected, ...(await readPoolUsers(past, problems, nowMs))];
}
