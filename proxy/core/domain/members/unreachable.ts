/**
 * Describes what is known about the host and instances of an unreachable member. Instances keep running
 * without their daemon, so an unreachable member does not prove that they have stopped.
 */

import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { isStarting, shutDownAtOf } from '../disruptions/outage.ts';
import { nameList, namesOf, singularOrPlural } from '../problems/phrases.ts';
import { capitalize } from '../text/clause.ts';
import { isSilence, probeStatusOf } from './member-status.ts';

/**
 * - `daemon-down`: the host rejected the connection, so it is up.
 * - `daemon-down-idle`: the same, but no instance was running at the last observation, as after `lxd shutdown`.
 * - `daemon-down-unseen`: the same, but the host may have rebooted while Rollcall was not watching.
 * - `daemon-starting`: the host accepts connections again, but the daemon does not respond yet.
 * - `booting`: the host rejects connections after a time of silence, or has just booted.
 * - `no-response`: the probe timed out, or the network reported the host as unreachable.
 * - `undetermined`: there is no recent probe result that says anything about the host.
 */
export type UnreachableCause =
  | 'daemon-down'
  | 'daemon-down-idle'
  | 'daemon-down-unseen'
  | 'daemon-starting'
  | 'booting'
  | 'no-response'
  | 'undetermined';

export type Diagnosis = { cause: UnreachableCause; members: Member[]; finding: string; advice: string };

export const isHostUp = ({ cause }: Pick<Diagnosis, 'cause'>): boolean =>
  cause !== 'no-response' && cause !== 'undetermined';

/** False if Rollcall cannot see the member's instances or does not know their last state. */
function wasIdle({ vitals: { instances } }: Member): boolean {
  if (instances === null) return false;
  return instances.unknown ? instances.lastKnown?.running === 0 : instances.running + instances.error === 0;
}

const isShutDown = ({ disruption }: Member): boolean => shutDownAtOf(disruption) !== undefined;

function causeOf(member: Member, snapshot: ClusterSnapshot, nowMs: number): UnreachableCause {
  const { probe } = member;
  if (probeStatusOf(probe, snapshot, nowMs).state !== 'silent') return 'undetermined';
  if (isStarting(member.disruption?.outage, probe.failure)) return 'daemon-starting';
  if (probe.failure?.kind !== 'refused') return isSilence(probe.failure) ? 'no-response' : 'undetermined';
  // The disruption is outdated until the first poll has ended.
  const contact =
    snapshot.parts.members.status === 'pending'
      ? 'unknown'
      : (member.disruption?.outage?.contact ?? 'refusing');
  if (contact === 'booting') return contact;
  if (wasIdle(member) || isShutDown(member)) return 'daemon-down-idle';
  return contact === 'refusing' ? 'daemon-down' : 'daemon-down-unseen';
}

function findingOf(cause: UnreachableCause, members: Member[]): string {
  const names = namesOf(members);
  const form = (one: string, many: string): string => singularOrPlural(members, one, many);
  const [hosts, its] = [form('the host', 'the hosts'), form('its', 'their')];
  const hostsAre = `${hosts} ${form('is', 'are')}`;
  const refused = `${names} ${form('refuses', 'refuse')} connections`;
  const daemonDown = `${refused}: ${hostsAre} up and the daemon is not`;
  const unknown = `The state of ${its} instances is unknown.`;
  if (members.every(isShutDown))
    return `${names} stopped ${its} instances and shut down. ${capitalize(hosts)} ${isHostUp({ cause }) ? `${form('is', 'are')} up` : `${form('does', 'do')} not respond`}.`;
  return {
    'daemon-down': `${daemonDown}, so ${its} instances are probably still running.`,
    'daemon-down-idle': `${daemonDown}. None of ${its} instances was running when last observed.`,
    'daemon-down-unseen': `${daemonDown}. ${unknown}`,
    'daemon-starting': `${names} ${form('accepts', 'accept')} connections again: the daemon is starting, and needs quorum to respond.`,
    booting: `${refused}: ${hostsAre} probably booting. ${unknown}`,
    'no-response': `${names} ${form('does', 'do')} not respond: ${hosts} may be down. ${unknown}`,
    undetermined: `Rollcall cannot determine whether ${hosts} of ${names} ${form('is', 'are')} up. ${unknown}`,
  }[cause];
}

/** `domain` is the failure domain that the members make up. */
export function adviceFor(
  cause: UnreachableCause,
  members: readonly string[],
  isShutdown: boolean,
  domain?: string,
): string {
  const names = domain === undefined ? nameList(members) : `the members of ${domain}`;
  const start = `Start the daemon on ${names}`;
  // A reboot, a power-off and a stop of the daemon alone all look the same at first.
  if (isShutdown && cause.startsWith('daemon-down')) return `${start} if it does not start by itself.`;
  if (isShutdown && !isHostUp({ cause }))
    return members.length === 1
      ? `If ${names} is not back in a few minutes, check its console.`
      : `If ${names} are not back in a few minutes, check their consoles.`;
  return {
    'daemon-down': `${start}. A reboot would stop ${members.length === 1 ? 'its' : 'their'} instances.`,
    'daemon-down-idle': `${start}.`,
    'daemon-down-unseen': `${start}.`,
    'daemon-starting': `If the daemon on ${names} does not respond once there is quorum, check its log.`,
    booting: `${start} if it does not start by itself.`,
    'no-response': `Check the power and network of ${domain ?? names}.`,
    undetermined: `Check the power, network and daemon of ${names}.`,
  }[cause];
}

/** Groups unreachable members by what their probe results show, with a finding and advice for each group. */
export const diagnoseUnreachable = (
  members: readonly Member[],
  snapshot: ClusterSnapshot,
  nowMs: number,
): Diagnosis[] =>
  [...Map.groupBy(members, (member) => causeOf(member, snapshot, nowMs))].flatMap(([cause, same]) =>
    [...Map.groupBy(same, isShutDown)].map(([isShutdown, group]) => ({
      cause,
      members: group,
      finding: findingOf(cause, group),
      advice: adviceFor(
        cause,
        group.map(({ server_name }) => server_name),
        isShutdown,
      ),
    })),
  );

/** Returns how many instances were running when they were last observed, or null if that is unknown. */
export function lastKnownRunning(
  { vitals: { instances } }: Member,
  { rings: slowPolls }: Pick<ClusterSnapshot, 'rings'>,
): { running: number; atMs: number } | null {
  if (instances === null) return null;
  if (instances.unknown !== undefined) return instances.lastKnown ?? null;
  // Without quorum the instance list cannot be read, so the counts still date from before the outage.
  const { observedAtMs } = slowPolls.instances;
  return observedAtMs === null || instances.running === 0
    ? null
    : { running: instances.running, atMs: observedAtMs };
}
