/** Rules for access to the cluster: connectivity, trust and certificate expiry. */
import { formatDuration } from '../duration.ts';
import { isFresh } from '../freshness.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import { databaseFails, listStands, somebodyAnswers } from '../reachability.ts';
import { changedCertificate, shortFingerprint } from '../trust.ts';
import type { Reason, ReasonCode } from '../../wire/verdict.ts';
import { failureWord } from '../witness.ts';
import { about, type Rule } from './situation.ts';
import { lastRestart } from './upgrade.ts';
import { DAY_MS } from '../time.ts';

/** Remaining validity at which a certificate causes a notice, and then a degraded verdict. */
export const CERTIFICATE_NOTICE_MS = 30 * DAY_MS;
const CERTIFICATE_TROUBLE_MS = 7 * DAY_MS;

/** Applies when there is no current member list and a database failure does not explain it. */
export const outOfReach: Rule = ({ snapshot, quorum, nowMs, product }) => {
  if (listStands(snapshot, nowMs)) return snapshot.members.length === 0 ? [emptyList(product)] : [];
  if (databaseFails(snapshot, nowMs) && quorum.voters > 0) return [];
  const { members, server } = snapshot.parts;
  const failure = members.failure ?? server.failure;
  const unknown = (code: ReasonCode, text: string, sinceMs = members.observedAtMs): Reason[] => [
    about(code, 'unknown', [], text, sinceMs),
  ];
  if (failure === null && members.status === 'pending') {
    return unknown('waiting', 'Waiting for the first response from the cluster.');
  }
  switch (failure?.kind) {
    case 'pin-mismatch':
      return [anotherCertificate(snapshot, 'unknown', members.observedAtMs)];
    case 'untrusted':
      return unknown('not-trusted', "The cluster does not trust Rollcall's certificate.");
    case 'forbidden':
      return unknown('not-trusted', "Rollcall's certificate is not allowed to read the member list.");
    case 'not-clustered':
      return unknown('not-clustered', 'The server responds but is not part of a cluster.');
    default:
      break;
  }
  if (somebodyAnswers(snapshot, nowMs)) return unknown('list-failing', listFailingText(snapshot, nowMs));
  const heardMs = lastHeardMs(snapshot);
  const restart = lastRestart(snapshot, heardMs, nowMs);
  if (restart !== null) return [restart];
  return unknown('unreachable', unreachableText(snapshot, heardMs, nowMs), heardMs);
};

/**
 * Applies when the cluster certificate has changed, as after `lxc cluster update-certificate`, but the member
 * list is still current. Existing connections keep working, while new ones fail the pin check.
 */
export const changedUnderneath: Rule = ({ snapshot, nowMs }) =>
  changedCertificate(snapshot) === null || !listStands(snapshot, nowMs)
    ? []
    : [anotherCertificate(snapshot, 'degraded', null)];

function anotherCertificate(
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
  const all = changed !== null && snapshot.members.length > 0;
  const who = all ? 'The members present' : 'The server presents';
  const so =
    level === 'degraded'
      ? 'only existing connections still work'
      : `so Rollcall sends ${all ? 'them' : 'it'} no requests`;
  const text = `${who} a different certificate ${which}${level === 'degraded' ? ';' : ','} ${so}.`;
  return about('certificate-mismatch', level, [], text, changed?.sinceMs ?? sinceMs);
}

/** Has no start time, because the time at which the list became empty is not tracked. */
const emptyList = (product: string): Reason =>
  about('list-failing', 'unknown', [], `${product} lists no members at all.`);

function listFailingText(snapshot: ClusterSnapshot, nowMs: number): string {
  const { observedAtMs, failure } = snapshot.parts.members;
  const why = failure === null ? '' : `: ${failureWord(failure.kind)}`;
  if (observedAtMs === null) return `The member list has never been read${why}.`;
  return `The member list has not been read for ${formatDuration(nowMs - observedAtMs)}${why}.`;
}

/**
 * Time of the last response from any server, or null if there was none. For an unreachable member, uses the
 * time its probe began to fail.
 */
function lastHeardMs({ parts, members }: ClusterSnapshot): number | null {
  const times = [parts.members.observedAtMs, parts.server.observedAtMs].filter((time) => time !== null);
  for (const { probe } of members) {
    if (probe.state === 'answering' && probe.observedAtMs !== null) times.push(probe.observedAtMs);
    if (probe.state === 'silent' && probe.since.witnessed) times.push(probe.since.atMs);
  }
  return times.length === 0 ? null : Math.max(...times);
}

function unreachableText(snapshot: ClusterSnapshot, heardMs: number | null, nowMs: number): string {
  if (heardMs === null) return 'No member of the cluster is responding.';
  const age = formatDuration(nowMs - heardMs);
  // A stale snapshot only shows that no data arrived, not that the members failed to respond.
  return isFresh(snapshot, snapshot, nowMs)
    ? `No member of the cluster has responded for ${age}.`
    : `No data from the cluster for ${age}.`;
}

export const certificates: Rule = ({ snapshot, nowMs }) => {
  const { clientNotAfterMs, serverNotAfterMs } = snapshot.certificates;
  const rows: [string, number | null][] = [
    ["Rollcall's certificate", clientNotAfterMs],
    ['The cluster certificate', serverNotAfterMs],
  ];
  return rows.flatMap(([name, notAfterMs]) => {
    if (notAfterMs === null || notAfterMs - nowMs > CERTIFICATE_NOTICE_MS) return [];
    const left = notAfterMs - nowMs;
    const text =
      left > 0
        ? `${name} expires in ${formatDuration(left)}.`
        : `${name} expired ${formatDuration(-left)} ago.`;
    return left > CERTIFICATE_TROUBLE_MS
      ? [about('certificate-expiring', 'notice', [], text)]
      : [about('certificate-expiring', 'degraded', [], text, notAfterMs - CERTIFICATE_TROUBLE_MS)];
  });
};

/** Applies only while the member list is readable. Otherwise a more serious reason covers the failure. */
export const groupsFailing: Rule = ({ snapshot, nowMs }) => {
  const part = snapshot.parts.groups;
  if (part.status !== 'failed' || part.failure === null || isFresh(part, snapshot, nowMs)) return [];
  if (!listStands(snapshot, nowMs) || databaseFails(snapshot, nowMs)) return [];
  const text = `Cluster groups could not be read: ${failureWord(part.failure.kind)}.`;
  return [about('groups-failing', 'notice', [], text, part.failingSinceMs)];
};
