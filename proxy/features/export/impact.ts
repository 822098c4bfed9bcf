/** Finds the instances that an outage or an incident affected. */
import { instanceKey } from '../../domain/instance-events.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import { type UnreachableCause, diagnoseUnreachable } from '../../domain/unreachable.ts';
import type { HistoryReader } from '../../history/history.ts';
import { unwrap } from '../../history/store-reads.ts';
import type { Problem } from '../../wire/incident.ts';
import type { Instance } from '../../wire/instance.ts';
import type { AffectedInstance } from '../../wire/review.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import type { Downtime } from './downtime.ts';
import { longestOf } from './periods.ts';

export type MemberImpact = {
  member: string;
  /** Whether the member refused connections, which means that its host was up. */
  isDaemonOnly: boolean;
  instances: AffectedInstance[];
};

type Past = Pick<HistoryReader, 'view' | 'instances'>;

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
export async function readMemberImpact(past: Past, downtimes: readonly Downtime[]): Promise<MemberImpact[]> {
  const snapshots = new Map<number, ClusterSnapshot>();
  const impacts: MemberImpact[] = [];
  for (const [member, own] of Map.groupBy(downtimes, (each) => each.member)) {
    const downtime = longestOf(own);
    const causes = new Set<UnreachableCause>();
    for (const atMs of sampleTimes(downtime)) {
      const snapshot = snapshots.get(atMs) ?? (await unwrap(past.view(atMs))).view.snapshot;
      snapshots.set(atMs, snapshot);
      const members = snapshot.members.filter(({ server_name }) => server_name === member);
      for (const { cause } of diagnoseUnreachable(members, snapshot, snapshot.observedAtMs))
        causes.add(cause);
    }
    // An undetermined sample is no contradiction: a killed daemon often resets the first probe.
    const isRefused = causes.has('daemon-down') || causes.has('daemon-down-idle');
    const isDaemonOnly = isRefused && !causes.has('no-response');
    impacts.push({ member, isDaemonOnly, instances: await readInstances(past, downtime, isDaemonOnly) });
  }
  return impacts;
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
    if (status === 'Running')
      return [{ project, name, member, effect: isDaemonOnly ? 'probably-running' : 'unknown' }];
    const wasRunning = instance.status === 'Running' || earlier.get(key)?.status === 'Running';
    return status === 'Stopped' && wasRunning ? [{ project, name, member, effect: 'stopped' }] : [];
  });
}

/** Returns the instances that had a problem of their own, or that use an unavailable pool or network. */
export async function readProblemImpact(
  past: Past,
  problems: readonly Problem[],
): Promise<AffectedInstance[]> {
  const affected: AffectedInstance[] = [];
  for (const { subject, cause, startedAtMs } of problems) {
    const { kind, name, member, project = 'default' } = subject;
    if (name === null) continue;
    if (kind === 'instance') affected.push({ project, name, member, effect: 'problem' });
    if (member === null || (cause !== 'pool-unavailable' && cause !== 'network-unavailable')) continue;
    for (const each of (await unwrap(past.instances(member, startedAtMs)))?.value ?? []) {
      const isInProject = project === 'default' || each.project === project;
      if (isInProject && (kind === 'pool' ? each.pools : each.networks)?.includes(name) === true)
        affected.push({ project: each.project, name: each.name, member, effect: 'dependent' });
    }
  }
  return affected;
}
