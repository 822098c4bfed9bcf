/** Certificates that have changed or are about to expire. */

import {
  EXPIRY_RUNBOOK,
  RENEWAL_RUNBOOK,
  needsValidCertificate,
  rejectsOwnMembers,
} from '#core/domain/access/cluster-certificate.ts';
import { changedCertificate, shortFingerprint } from '#core/domain/access/trust.ts';
import { isMemberListCurrent } from '#core/domain/database/reachability.ts';
import { wasAccepted } from '#core/domain/disruptions/outage.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import { capitalize } from '#core/domain/text/clause.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import { DAY_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { Described, Detected, Finding } from '../finding.ts';
import { CLUSTER, type ProblemKind, is, seenAt, textParam, was } from '../kind.ts';
import { DATABASE_KEY, UNREACHABLE_KEY, isMemberOutage } from '../record.ts';
import { byMemberList } from '../recovery.ts';
import type { Situation } from '../situation.ts';
import { accessFailure } from './access.ts';

/**
 * A certificate that expires within 30 days causes a notice. Within 7 days, the cluster is reported as
 * degraded.
 */
export const CERTIFICATE_NOTICE_MS = 30 * DAY_MS;

const CERTIFICATE_DEGRADED_MS = 7 * DAY_MS;

/** After `lxc cluster update-certificate`, existing connections keep working, but new ones fail the pin. */
export const certificateMismatch: ProblemKind = {
  detect(situation) {
    const { snapshot, nowMs } = situation;
    const changed = changedCertificate(snapshot);
    const since = seenAt(changed?.sinceMs ?? snapshot.parts.members.observedAtMs);
    if (accessFailure(situation) === 'certificate-mismatch')
      return [{ subject: CLUSTER, level: 'unknown', since }];
    return changed !== null && isMemberListCurrent(snapshot, nowMs)
      ? [{ subject: CLUSTER, level: 'degraded', since }]
      : [];
  },
  recovery: byMemberList,
  key: () => 'cluster/pin',
  notifies: 'faults',
  label: 'new certificate',
  name: () => 'the server certificate',
  wording: { present: is('not trusted'), past: was('not trusted'), resolved: is('trusted again') },
  sentence({ first }, { snapshot }) {
    const { pin } = snapshot.trust;
    const changed = changedCertificate(snapshot);
    const which =
      changed === null || pin === null
        ? 'than the pinned one'
        : `(${shortFingerprint(changed.fingerprint)}) than the pinned one (${shortFingerprint(pin)})`;
    const all = changed !== null && snapshot.members.length > 0 && !isStandalone(snapshot);
    const consequence =
      first.level === 'degraded'
        ? '; only existing connections still work'
        : `, so Rollcall sends ${all ? 'them' : 'it'} no requests`;
    return `${all ? 'The members present' : 'The server presents'} a different certificate ${which}${consequence}.`;
  },
  nextStep: () =>
    'Compare the new fingerprint with the one that the server itself reports, and accept it if they match.',
};

/** Stored keys contain these names, so do not reword them. */
const NAMES: Readonly<Record<string, string>> = {
  client: "Rollcall's certificate",
  metrics: "Rollcall's metrics certificate",
  server: 'the server certificate',
  cluster: 'the cluster certificate',
};

const certificateName = (problem: Described): string =>
  NAMES[textParam(problem, 'certificate')] ?? 'a certificate';

const isClusterCertificate = ({ params }: Described): boolean => params.certificate === 'cluster';

export const certificateExpiring: ProblemKind = {
  detect({ snapshot, nowMs }) {
    const { clientNotAfterMs, serverNotAfterMs, metricsNotAfterMs = null } = snapshot.certificates;
    const expiries: [string, number | null][] = [
      ['client', clientNotAfterMs],
      ['metrics', metricsNotAfterMs],
      [isStandalone(snapshot) ? 'server' : 'cluster', serverNotAfterMs],
    ];
    return expiries.flatMap(([certificate, notAfterMs]): Finding[] => {
      if (notAfterMs === null || notAfterMs - nowMs > CERTIFICATE_NOTICE_MS) return [];
      const finding = { subject: CLUSTER, params: { certificate, notAfterMs } };
      const dueAtMs = notAfterMs - CERTIFICATE_DEGRADED_MS;
      return [
        nowMs < dueAtMs
          ? { ...finding, level: 'notice' }
          : { ...finding, level: 'degraded', since: seenAt(dueAtMs) },
      ];
    });
  },
  recovery: byMemberList,
  key: (problem) => `certificate-expiring/${capitalize(certificateName(problem))}`,
  notifies: 'faults',
  delayMs: MINUTE_MS,
  label: 'certificate expiring',
  name: certificateName,
  wording: { present: is('due for renewal'), past: was('due for renewal'), resolved: is('renewed') },
  groupBy: certificateName,
  sentence({ first }, { snapshot, nowMs }) {
    const leftMs = Number(first.params.notAfterMs) - nowMs;
    const when =
      leftMs > 0 ? `expires in ${formatDuration(leftMs)}` : `expired ${formatDuration(-leftMs)} ago`;
    const expiry = `${capitalize(certificateName(first))} ${when}`;
    if (!isClusterCertificate(first) || !needsValidCertificate(snapshot)) return `${expiry}.`;
    if (leftMs > 0) return `${expiry}, after which the members reject each other.`;
    return rejectsOwnMembers(snapshot, nowMs) ? `${expiry}, so the members reject each other.` : `${expiry}.`;
  },
  nextStep: (problem) =>
    `Renew the certificate. See ${isClusterCertificate(problem) ? RENEWAL_RUNBOOK : 'docs/enrollment.md'}.`,
};

/** A daemon that cannot join the others accepts connections, but may not respond. */
const mayBeRejected = ({ probe }: Member): boolean =>
  probe.state === 'silent' ? wasAccepted(probe.failure) : probe.state !== 'wrong';

/** Whether the problem cannot end while the members reject each other, and has no other visible cause. */
function needsConnections(
  problem: Described & Pick<Detected, 'key'>,
  { snapshot, memberNamed }: Situation,
): boolean {
  if (problem.key === UNREACHABLE_KEY)
    return snapshot.members.some(({ probe }) => wasAccepted(probe.failure));
  if (!isMemberOutage(problem))
    return problem.key === DATABASE_KEY || ['electing', 'all-offline', 'no-leader'].includes(problem.code);
  const member = memberNamed(problem.subject.member);
  return member !== undefined && mayBeRejected(member);
}

/** Returns the next step if it concerns the cluster certificate. `update-certificate` needs the members' connections. */
export function certificateAdvice(
  problem: Described & Pick<Detected, 'key'>,
  situation: Situation,
): string | null {
  const { snapshot, nowMs } = situation;
  const isOwn = problem.code === 'certificate-expiring' && isClusterCertificate(problem);
  if (rejectsOwnMembers(snapshot, nowMs) && (isOwn || needsConnections(problem, situation)))
    return `Replace the expired cluster certificate on every member. See ${EXPIRY_RUNBOOK}.`;
  if (!isOwn) return null;
  if (changedCertificate(snapshot) !== null)
    return 'Accept the new certificate. See docs/enrollment.md#accept-a-new-cluster-certificate.';
  const client = snapshot.cluster.product === 'incus' ? 'incus' : 'lxc';
  return `Renew it with "${client} cluster update-certificate CERT KEY". See ${RENEWAL_RUNBOOK}.`;
}
