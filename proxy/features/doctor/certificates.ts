import { X509Certificate } from 'node:crypto';
import { resolve } from 'node:path';
import { toDay } from '#core/config/certificates.ts';
import type { ClusterConfig, TlsConfig } from '#core/config/config.ts';
import { expiresSoon, validityProblem } from '#core/config/options/tls.ts';
import { EXPIRY_RUNBOOK, RENEWAL_RUNBOOK } from '#core/domain/access/cluster-certificate.ts';
import { CERTIFICATE_NOTICE_MS } from '#core/domain/problems/kinds/certificates.ts';
import { DAY_MS } from '#core/domain/time.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Check, type Finding, type FindingReporter, reporterFor } from './finding.ts';

/** Servers reject a client certificate outside its validity period. */
export function examineClientCertificate(cluster: ClusterConfig, nowMs: number): Finding {
  const reporter = reporterFor(cluster.files?.clientCert ?? cluster.name, cluster.name);
  const fromMs = new X509Certificate(cluster.clientCertPem).validFromDate.getTime();
  const notAfterMs = cluster.clientCertNotAfterMs;
  if (fromMs > nowMs && notAfterMs > nowMs) {
    const what = `Rollcall's certificate is not valid before ${toDay(fromMs)}`;
    return reporter.problem('client-certificate', what, 'correct the clock on this machine', { notAfterMs });
  }
  const messages = {
    label: "Rollcall's certificate",
    whenExpired: ', so servers reject it',
    renew: `enroll a new one: ${INVOCATION.command} enroll TOKEN`,
  };
  return checkExpiry(reporter, 'client-certificate', notAfterMs, nowMs, messages);
}

export function examineMetricsCertificate({ key, name, metrics }: ClusterConfig, nowMs: number): Finding[] {
  if (metrics === undefined) return [];
  const messages = {
    label: 'the metrics certificate',
    whenExpired: ', so servers reject it',
    renew: `create a new one: ${INVOCATION.command} enroll --metrics --renew ${key}`,
  };
  const reporter = reporterFor(name, name);
  return [checkExpiry(reporter, 'metrics-certificate', metrics.clientCertNotAfterMs, nowMs, messages)];
}

/**
 * Checks the expiry of the cluster's certificate, as presented by a server or read from the configuration.
 * Rollcall's own connections check only the fingerprint.
 */
export const examineClusterCertificate = (name: string, notAfterMs: number, nowMs: number): Finding =>
  checkExpiry(reporterFor(name, name), 'cluster-certificate', notAfterMs, nowMs, {
    label: 'the cluster certificate',
    whenExpired:
      ': Rollcall still works because it checks only the fingerprint, but other members and clients may reject it',
    renew:
      notAfterMs > nowMs
        ? `renew it (lxc or incus cluster update-certificate) before it expires: see ${RENEWAL_RUNBOOK}`
        : `replace it: see ${EXPIRY_RUNBOOK}`,
  });

type ExpiryMessages = { label: string; whenExpired: string; renew: string };

function checkExpiry(
  reporter: FindingReporter,
  check: Check,
  notAfterMs: number,
  nowMs: number,
  { label, whenExpired, renew }: ExpiryMessages,
): Finding {
  const figures = { notAfterMs };
  const [day, leftMs] = [toDay(notAfterMs), notAfterMs - nowMs];
  if (leftMs <= 0) return reporter.problem(check, `${label} expired on ${day}${whenExpired}`, renew, figures);
  if (leftMs > CERTIFICATE_NOTICE_MS) return reporter.ok(check, `${label} is valid until ${day}`, figures);
  const days = Math.ceil(leftMs / DAY_MS);
  const what = `${label} expires on ${day}, in ${days === 1 ? 'a day' : `${days} days`}`;
  return reporter.warning(check, what, renew, figures);
}

/**
 * Returns a finding only if the HTTPS certificate is valid. The configuration check already reports errors
 * and upcoming expiry.
 */
export function examineHttpsCertificate({ pair, written }: TlsConfig, nowMs: number): Finding[] {
  const { names, notAfterMs } = pair;
  if (validityProblem(pair.certificate, written.cert, nowMs) !== null) return [];
  if (expiresSoon(notAfterMs, nowMs) !== null) return [];
  const forNames = names.length === 0 ? '' : `, for ${names.join(', ')}`;
  const path = resolve(written.directory, written.cert);
  const what = `the HTTPS certificate is valid until ${toDay(notAfterMs)}${forNames}`;
  return [reporterFor(path).ok('https-certificate', what, { notAfterMs })];
}
