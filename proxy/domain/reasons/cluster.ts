/** Health rules for Rollcall's access to the cluster: connectivity, trust and certificate expiry. */
import { formatDuration } from '../duration.ts';
import { isFresh } from '../freshness.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import { isDatabaseFailing, isMemberListCurrent, anyServerResponds } from '../reachability.ts';
import { changedCertificate, shortFingerprint } from '../trust.ts';
import type { Reason, ReasonCode } from '../../wire/verdict.ts';
import { failureLabel } from '../member-status.ts';
import { createReason, type VerdictRule } from './situation.ts';
import { isStandalone } from '../standalone.ts';
import { standaloneUnreachable } from './standalone.ts';
import { lastRestart } from './upgrade.ts';
import { DAY_MS } from '../time.ts';

/**
 * A certificate that expires within 30 days causes a notice. Within 7 days, the cluster is reported as
 * degraded.
 */
export const CERTIFICATE_NOTICE_MS = 30 * DAY_MS;
const CERTIFICATE_DEGRADED_MS = 7 * DAY_MS;

/** Reports that the member list cannot be read, unless a database failure is the cause. */
export const clusterUnreadable: VerdictRule = (situation) => {
  const { snapshot, quorum, nowMs, product } = situation;
  const standaloneOutage = standaloneUnreachable(situation);
  if (standaloneOutage.length > 0) return standaloneOutage;
  if (isMemberListCurrent(snapshot, nowMs)) return snapshot.members.length === 0 ? [emptyList(product)] : [];
  if (isDatabaseFailing(snapshot, nowMs) && quorum.voters > 0) return [];
  const { members, server } = snapshot.parts;
  const failure = members.failure ?? server.failure;
  const unknown = (code: ReasonCode, text: string, sinceMs = members.observedAtMs): Reason[] => [
    createReason(code, 'unknown', [], text, sinceMs),
  ];
  if (failure === null && members.status === 'pending') {
    return unknown('waiting', 'Waiting for the first response from the cluster.');
  }
  switch (failure?.kind) {
    case 'pin-mismatch':
      return [certificateMismatch(snapshot, 'unknown', members.observedAtMs)];
    case 'untrusted':
      return unknown('not-trusted', "The cluster does not trust Rollcall's certificate.");
    case 'forbidden':
      return unknown('not-trusted', "Rollcall's certificate is not allowed to read the member list.");
    case 'not-clustered':
      return unknown('not-clustered', 'The server responds but is not part of a cluster.');
    default:
      break;
  }
  if (anyServerResponds(snapshot, nowMs)) return unknown('list-failing', listFailingText(snapshot, nowMs));
  const lastResponseMs = lastResponseTime(snapshot);
  const restart = lastRestart(snapshot, lastResponseMs, nowMs);
  if (restart !== null) return [restart];
  return unknown('unreachable', unreachableText(snapshot, lastResponseMs, nowMs), lastResponseMs);
};

/**
 * Reports a changed cluster certificate, for example after `lxc cluster update-certificate`, while the member
 * list is still readable. Existing connections keep working, but new ones fail certificate pinning.
 */
export const certificateChanged: VerdictRule = ({ snapshot, nowMs }) =>
  changedCertificate(snapshot) === null || !isMemberListCurrent(snapshot, nowMs)
    ? []
    : [certificateMismatch(snapshot, 'degraded', null)];

function certificateMismatch(
  snapshot: ClusterSnapshot,
  level: 'degraded' | 'unknown',
  sinceMs: number | null,
): Reason {
  const { pin } = snapshot.trust;
  const changed = changedCertificate(snapshot);
  const which =
    changed === null || pin === null
      ? 'than the pinned one'
      : `(${shortFingerprint(changed.fingerprint)}) than the pinned one (${shortFingerprint(pin)})`;
  const all = changed !== null && snapshot.members.length > 0 && !isStandalone(snapshot);
  const subject = all ? 'The members present' : 'The server presents';
  const consequence =
    level === 'degraded'
      ? 'only existing connections still work'
      : `so Rollcall sends ${all ? 'them' : 'it'} no requests`;
  const text = `${subject} a different certificate ${which}${level === 'degraded' ? ';' : ','} ${consequence}.`;
  return createReason('certificate-mismatch', level, [], text, changed?.sinceMs ?? sinceMs);
}

/** This problem has no start time, because Rollcall does not track when the member list became empty. */
const emptyList = (product: string): Reason =>
  createReason('list-failing', 'unknown', [], `${product} lists no members at all.`);

function listFailingText(snapshot: ClusterSnapshot, nowMs: number): string {
  const { observedAtMs, failure } = snapshot.parts.members;
  const why = failure === null ? '' : `: ${failureLabel(failure.kind)}`;
  if (isStandalone(snapshot)) return `The server is running but does not complete requests${why}.`;
  if (observedAtMs === null) return `The member list has never been read${why}.`;
  return `The member list has not been read for ${formatDuration(nowMs - observedAtMs)}${why}.`;
}

/**
 * Time of the last response from any server, or null if there was none. For an unreachable member, uses the
 * time its probe began to fail.
 */
function lastResponseTime({ parts, members }: ClusterSnapshot): number | null {
  const times = [parts.members.observedAtMs, parts.server.observedAtMs].filter((time) => time !== null);
  for (const { probe } of members) {
    if (probe.state === 'answering' && probe.observedAtMs !== null) times.push(probe.observedAtMs);
    if (probe.state === 'silent' && probe.since.witnessed) times.push(probe.since.atMs);
  }
  return times.length === 0 ? null : Math.max(...times);
}

function unreachableText(snapshot: ClusterSnapshot, lastResponseMs: number | null, nowMs: number): string {
  if (lastResponseMs === null) return 'No member of the cluster is responding.';
  const age = formatDuration(nowMs - lastResponseMs);
  if (isStandalone(snapshot)) return `No data from the server for ${age}.`;
  // A stale snapshot only shows that no data arrived, not that the members failed to respond.
  return isFresh(snapshot, snapshot, nowMs)
    ? `No member of the cluster has responded for ${age}.`
    : `No data from the cluster for ${age}.`;
}

export const certificates: VerdictRule = ({ snapshot, nowMs }) => {
  const { clientNotAfterMs, serverNotAfterMs, metricsNotAfterMs = null } = snapshot.certificates;
  const rows: [string, number | null][] = [
    ["Rollcall's certificate", clientNotAfterMs],
    ["Rollcall's metrics certificate", metricsNotAfterMs],
    [isStandalone(snapshot) ? 'The server certificate' : 'The cluster certificate', serverNotAfterMs],
  ];
  return rows.flatMap(([name, notAfterMs]) => {
    if (notAfterMs === null || notAfterMs - nowMs > CERTIFICATE_NOTICE_MS) return [];
    const left = notAfterMs - nowMs;
    const text =
      left > 0
        ? `${name} expires in ${formatDuration(left)}.`
        : `${name} expired ${formatDuration(-left)} ago.`;
    return left > CERTIFICATE_DEGRADED_MS
      ? [createReason('certificate-expiring', 'notice', [], text)]
      : [createReason('certificate-expiring', 'degraded', [], text, notAfterMs - CERTIFICATE_DEGRADED_MS)];
  });
};

/**
 * Reports that cluster groups cannot be read. It is skipped if the member list is also unreadable, because
 * that is reported as a more serious problem.
 */
export const groupsFailing: VerdictRule = ({ snapshot, nowMs }) => {
  const part = snapshot.parts.groups;
  if (part.status !== 'failed' || part.failure === null || isFresh(part, snapshot, nowMs)) return [];
  if (!isMemberListCurrent(snapshot, nowMs) || isDatabaseFailing(snapshot, nowMs)) return [];
  const text = `Cluster groups could not be read: ${failureLabel(part.failure.kind)}.`;
  return [createReason('groups-failing', 'notice', [], text, part.failingSinceMs)];
};
