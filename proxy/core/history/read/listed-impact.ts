/**
 * Derives the impact of an outage from the lists of instances. This applies if the member's record has no disruption
 * for that time, as when a member that responds is reported as offline.
 */

import { instanceKey } from '#core/domain/instances/instance-events.ts';
import { parseQualifiedName } from '#core/domain/instances/instance-name.ts';
import { isRunningStatus } from '#core/domain/instances/instance.ts';
import { OUTCOMES } from '#core/domain/instances/workloads.ts';
import { isSilence } from '#core/domain/members/member-status.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { AffectedInstance } from '#core/wire/review.ts';
import type { HistoryReader } from '../history.ts';
import { unwrap } from './store-reads.ts';
import type { Downtime, MemberImpact, Transitions } from './transitions.ts';

type Past = Pick<HistoryReader, 'instances'>;

/** A clean shutdown stops the instances within this time before the daemon exits. */
const SHUTDOWN_MS = 2 * MINUTE_MS;

/** `related` are the member's `workload-down` and `rebooted` problems. */
export async function readListedImpact(
  past: Past,
  downtime: Downtime,
  related: readonly ProblemRecord[],
  versions: Transitions['members'],
): Promise<MemberImpact> {
  const { member, fromMs, toMs } = downtime;
  const workload = related.findLast(({ code }) => code === 'workload-down');
  const reboot = related.findLast(({ code }) => code === 'rebooted');
  // After a data gap, the workload lacks the instances that were back before Rollcall was.
  const params = { ...workload?.params, ...(!workload?.since.witnessed && reboot?.params) };
  const hostRebooted = typeof params.hostRebooted === 'boolean' ? params.hostRebooted : null;
  const failures = versions
    .filter((each, index) => each.fromMs < toMs && (versions[index + 1]?.fromMs ?? Infinity) > fromMs)
    .map((each) => each.member.probe.failure);
  const isDaemonOnly =
    hostRebooted !== true && failures.some((each) => each?.kind === 'refused') && !failures.some(isSilence);
  const instances = new Map(
    (await readInstances(past, downtime, isDaemonOnly)).map((each) => [instanceKey(each), each]),
  );
  for (const result of resultsOf(params, [...instances.values()]))
    instances.set(instanceKey(result), {
      member,
      effect: 'unknown',
      ...instances.get(instanceKey(result)),
      ...result,
    });
  return { member, isDaemonOnly, hostRebooted, instances: [...instances.values()] };
}

type InstanceResult = Required<Pick<AffectedInstance, 'project' | 'name' | 'outcome'>>;

function resultsOf(
  params: ProblemRecord['params'],
  instances: readonly AffectedInstance[],
): InstanceResult[] {
  const namesIn = (list: string): string[] => (Array.isArray(params[list]) ? params[list] : []);
  const results = OUTCOMES.flatMap((outcome) =>
    namesIn(outcome).map((each) => ({ ...parseQualifiedName(each), outcome })),
  );
  const named = new Set(results.map(instanceKey));
  const rest = instances.filter((each) => !named.has(instanceKey(each)));
  // The lists are capped. The counts show whether all instances that they omit had the same outcome.
  const outcome = OUTCOMES.find((list) => params[`${list}Count`] === namesIn(list).length + rest.length);
  return outcome === undefined ? results : [...results, ...rest.map((each) => ({ ...each, outcome }))];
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
