/**
 * From a member, a failure of its own network looks the same as the simultaneous failure of all other hosts.
 * Rollcall then knows nothing about those hosts, which may have kept quorum without it.
 */

import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { shutDownAtOf } from '../disruptions/outage.ts';
import type { ObservedSnapshot } from '../instances/instance-evidence.ts';
import { recordedListParams } from '../instances/instance-lists.ts';
import { DATABASE_KEY, atWorst } from '../problems/record.ts';
import { isDatabaseFailing } from './reachability.ts';
import { isVoter, quorumOf } from './roles.ts';

/** The probes of all members notice one change of the network within this time. */
export const SAME_CHANGE_MS = 8000;

/** Any other failure, such as a refused connection, is a response from the host. So are the events of a shutdown. */
const getsNoReply = ({ probe: { state, failure }, disruption, upgrade }: Member): boolean =>
  state === 'silent' &&
  upgrade !== 'waiting' &&
  shutDownAtOf(disruption) === undefined &&
  (failure?.kind === 'timeout' || failure?.kind === 'unreachable');

export const refusesConnections = ({ probe }: Member): boolean => probe.failure?.kind === 'refused';

export const databaseRecord = ({ problems }: ClusterSnapshot): ProblemRecord | undefined =>
  problems?.find(({ key }) => key === DATABASE_KEY);

/** Whether another host has refused a connection during this outage of the database. */
export const rulesOutPartition = (record: ProblemRecord | undefined): boolean =>
  record !== undefined && !record.end && atWorst(record).params.wasRefused === true;

/** Returns the members that the problem hid from Rollcall, or none for any other kind of problem. */
export function namesHiddenBy(problem: Pick<ProblemRecord, 'code' | 'params' | 'worst'>): string[] {
  const { code, params } = atWorst(problem);
  return code === 'cut-off' && Array.isArray(params.hidden) ? params.hidden : [];
}

/** If these members are too few to keep quorum on their own, it is lost on both sides of a partition. */
function lostTogether(others: readonly Member[], { members }: ClusterSnapshot): Member[] {
  if (!others.every((member) => getsNoReply(member) || member.probe.state === 'pending')) return [];
  const silent = others.filter((member) => getsNoReply(member) && member.status !== 'Offline');
  const lastMs = Math.max(...silent.map(({ probe }) => probe.since.atMs));
  const lost = silent.filter(({ probe }) => lastMs - probe.since.atMs < SAME_CHANGE_MS);
  const votes = (among: readonly Member[]): number => among.filter(({ roles }) => isVoter(roles)).length;
  return votes(lost) >= quorumOf(votes(members)) ? lost : [];
}

/** When the network returns, the members respond one by one, as their probes are repeated. */
function awaitingProbe(others: readonly Member[], record: ProblemRecord): Member[] {
  const names = new Set(namesHiddenBy(record));
  const hidden = others.filter(({ server_name }) => names.has(server_name));
  if (record.state === 'present' && !record.end && hidden.some(refusesConnections)) return [];
  const contactAtMs = Math.min(
    record.end?.atMs ?? Infinity,
    ...others.flatMap(({ probe }) => (probe.state === 'answering' ? probe.since.atMs : [])),
  );
  return hidden.filter(
    (member) =>
      getsNoReply(member) &&
      member.status !== 'Offline' &&
      (member.probe.observedAtMs ?? 0) < contactAtMs + SAME_CHANGE_MS,
  );
}

/** Returns the members whose failed probes prove nothing, because Rollcall's own host may be cut off. */
export function hiddenMembers(snapshot: ClusterSnapshot, nowMs: number): Member[] {
  const { ownHost } = snapshot.cluster;
  if (ownHost === undefined) return [];
  const record = databaseRecord(snapshot);
  if (rulesOutPartition(record)) return [];
  const others = snapshot.members.filter(({ server_name }) => server_name !== ownHost.member);
  const lost = isDatabaseFailing(snapshot, nowMs) ? lostTogether(others, snapshot) : [];
  return lost.length > 0 || record === undefined ? lost : awaitingProbe(others, record);
}

export const mayBeBehindPartition = (member: Member, snapshot: ClusterSnapshot, nowMs: number): boolean =>
  getsNoReply(member) && hiddenMembers(snapshot, nowMs).some(({ url }) => url === member.url);

/** Whether a host's outage from `sinceMs` is a part of this outage of the database, which may have hidden it. */
export const beganWithDatabase = (
  sinceMs: number,
  { key, since }: { key: string; since: { atMs: number } },
): boolean => key === DATABASE_KEY && Math.abs(since.atMs - sinceMs) < SAME_CHANGE_MS;

/** The list of the instances that kept running on a hidden member. */
export const survivorsOn = (member: string): string => `${member}/keptRunning`;

/** A hidden member has no problem record, so the ended cut-off lists its instances that kept running. */
export function survivorParams(
  record: ProblemRecord,
  { instanceEvidence }: Pick<ObservedSnapshot, 'instanceEvidence'>,
): ProblemRecord['params'] | undefined {
  if (record.end === undefined) return undefined;
  const entries = namesHiddenBy(record).flatMap((member) => {
    const workload = instanceEvidence?.workloads?.get(member);
    if (workload?.end === undefined || !beganWithDatabase(workload.since.atMs, record)) return [];
    return Object.entries(recordedListParams(workload, 'keptRunning')).map(
      ([key, value]) => [`${member}/${key}`, value] as const,
    );
  });
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}
