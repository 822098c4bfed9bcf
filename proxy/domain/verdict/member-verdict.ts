/** Computes the verdict for a single member, using the same rules as for the cluster. */
import { allReportedOffline } from '../conditions.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import type { Level, Reason } from '../../wire/verdict.ts';
import { isMaintenanceNotice } from './assess.ts';
import { formatDuration } from '../text/duration.ts';
import { isReadingFresh } from '../freshness.ts';
import {
  type ProbeStatus,
  hasNoRoute,
  probeStatusOf,
  productName,
  reportedStatusOf,
} from '../members/member-status.ts';
import { otherProblemsSuffix } from '../problems/phrases.ts';
import { openProblems, reasonsOf } from '../problems/reasons.ts';
import { situationOf } from '../problems/situation.ts';
import { isStandalone } from '../members/standalone.ts';
import { loadPerThread, memoryShare } from '../resources/usage.ts';

/**
 * `sentence` describes the most important finding. `reasons` are sorted worst first, and `stated` are those
 * that the sentence contains.
 */
export type MemberVerdict = {
  level: Level;
  sentence: string;
  reasons: readonly Reason[];
  stated: readonly Reason[];
};

/** `nowMs` is on the proxy's clock. */
export function assessMember(member: Member, snapshot: ClusterSnapshot, nowMs: number): MemberVerdict {
  const situation = situationOf(snapshot, nowMs);
  const own = openProblems(situation).filter(({ members }) => members.includes(member.server_name));
  const reasons = reasonsOf(own, situation);
  const [worst, ...others] = reasons.filter(({ level }) => level !== 'notice');
  const probeStatus = probeStatusOf(member.probe, snapshot, nowMs);
  if (worst !== undefined) {
    const sentence = `${withProbeResult(worst, probeStatus)}${otherProblemsSuffix(worst, others)}`;
    const stated = others.length === 1 ? [worst, ...others] : [worst];
    return { level: worst.level === 'notice' ? 'ok' : worst.level, sentence, reasons, stated };
  }
  const unknownReason = whyUnknown(member, snapshot, probeStatus, nowMs);
  if (unknownReason !== null) return { level: 'unknown', sentence: unknownReason, reasons, stated: [] };
  return { level: 'ok', reasons, ...describeHealthy(member, snapshot, reasons, probeStatus, nowMs) };
}

/**
 * Adds the probe result to the text for an Offline member, which otherwise reflects only the status reported
 * by the cluster.
 */
function withProbeResult({ code, text }: Reason, probeStatus: ProbeStatus): string {
  if (code !== 'offline' || probeStatus.state !== 'silent') return text;
  return `${text} It is unreachable (${probeStatus.word}).`;
}

/** Explains why the state of a member without problems is unknown. Returns null if the state is known. */
function whyUnknown(
  member: Member,
  snapshot: ClusterSnapshot,
  probeStatus: ProbeStatus,
  nowMs: number,
): string | null {
  const name = member.server_name;
  const product = productName(snapshot.cluster);
  const { stale } = reportedStatusOf(member, snapshot, nowMs);
  const allOffline = !stale && allReportedOffline(snapshot.members);
  if (!stale && !allOffline) return null;
  if (isStandalone(snapshot))
    return `The state of ${name} is unknown: its data is ${ageOf(snapshot.parts.members.observedAtMs, nowMs)}.`;
  const statusClause = stale
    ? `its status in ${product} is ${ageOf(snapshot.parts.members.observedAtMs, nowMs)}`
    : `${product} shows every member as Offline, so its status is unreliable`;
  if (probeStatus.state === 'answering') return `${name} responds in ${probeStatus.word}; ${statusClause}.`;
  const probeClause = probeStatus.state === 'silent' ? 'it is unreachable' : 'there is no recent probe';
  return `Unknown whether ${name} is up: ${probeClause}, and ${statusClause}.`;
}

const ageOf = (atMs: number | null, nowMs: number): string =>
  atMs === null ? 'not known yet' : `${formatDuration(nowMs - atMs)} old`;

/** Builds the summary sentence for a member that has no problems, although it may have notices. */
function describeHealthy(
  member: Member,
  snapshot: ClusterSnapshot,
  reasons: readonly Reason[],
  probeStatus: ProbeStatus,
  nowMs: number,
): Pick<MemberVerdict, 'sentence' | 'stated'> {
  const maintenance = reasons.find(isMaintenanceNotice);
  if (maintenance !== undefined) return { sentence: maintenance.text, stated: [maintenance] };
  const evacuated = reasons.find(({ code }) => code === 'evacuated');
  const online = `${member.server_name} is online`;
  const capacity = reasons.find(({ code }) => code === 'pool-full' || code === 'memory-full');
  const stated = [evacuated, capacity].filter((reason) => reason !== undefined);
  if (capacity !== undefined)
    return { sentence: `${evacuated?.text ?? `${online}.`} ${capacity.text}`, stated };
  const response =
    probeStatus.state === 'pending' ? 'has not been probed yet' : `responds in ${probeStatus.word}`;
  const state = hasNoRoute(member.probe)
    ? (evacuated?.text ?? `${online}; ${probeStatus.word}.`)
    : `${evacuated === undefined ? `${online} and` : `${evacuated.text} It`} ${response}.`;
  const usage = describeUsage(member, snapshot, nowMs);
  return { sentence: usage === null ? state : `${state} ${usage}.`, stated };
}

const percent = (share: number): string => `${Math.round(share * 100)}%`;

/** Describes load and memory usage. Returns null if there are no fresh metrics. */
function describeUsage({ vitals }: Member, { rings }: ClusterSnapshot, nowMs: number): string | null {
  const load = isReadingFresh(vitals.stateAtMs, rings.state, nowMs) ? loadPerThread(vitals) : null;
  const memory = isReadingFresh(vitals.resourcesAtMs, rings.resources, nowMs) ? memoryShare(vitals) : null;
  const phrase = [
    ...(load === null ? [] : [`load ${percent(load)}`]),
    ...(memory === null ? [] : [`memory ${percent(memory)}`]),
  ].join(', ');
  return phrase === '' ? null : `${phrase.charAt(0).toUpperCase()}${phrase.slice(1)}`;
}
