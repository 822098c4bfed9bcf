/** Certificates that have changed or are about to expire. */

import { changedCertificate, shortFingerprint } from '#core/domain/access/trust.ts';
import { isMemberListCurrent } from '#core/domain/database/reachability.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import { capitalize } from '#core/domain/text/clause.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import { DAY_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { Described, Finding } from '../finding.ts';
import { CLUSTER, type ProblemKind, is, seenAt, textParam, was } from '../kind.ts';
import { byMemberList } from '../recovery.ts';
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
  sentence({ first }, { nowMs }) {
    const leftMs = Number(first.params.notAfterMs) - nowMs;
    const when =
      leftMs > 0 ? `expires in ${formatDuration(leftMs)}` : `expired ${formatDuration(-leftMs)} ago`;
    return `${capitalize(certificateName(first))} ${when}.`;
  },
  nextStep: () => 'Renew the certificate. See docs/enrollment.md.',
};
