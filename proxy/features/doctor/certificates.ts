/** Checks certificate expiry. */
import { X509Certificate } from 'node:crypto';
import { resolve } from 'node:path';
import { toDay } from '../../config/certificates.ts';
import type { ClusterConfig, TlsConfig } from '../../config/config.ts';
import { expiresSoon } from '../../config/tls.ts';
import { CERTIFICATE_NOTICE_MS } from '../../domain/reasons/cluster.ts';
import { type Check, type Finding, type Speaker, about } from './finding.ts';
import { DAY_MS } from '../../domain/time.ts';

/** Servers reject a client certificate outside its validity period. */
export function examineClientCertificate(cluster: ClusterConfig, nowMs: number): Finding {
  const here = about(cluster.files?.clientCert ?? cluster.name, cluster.name);
  const fromMs = new X509Certificate(cluster.clientCertPem).validFromDate.getTime();
  const notAfterMs = cluster.clientCertNotAfterMs;
  if (fromMs > nowMs && notAfterMs > nowMs) {
    const what = `Rollcall's certificate is not valid before ${toDay(fromMs)}`;
    return here.problem('client-certificate', what, 'correct the clock on this machine', { notAfterMs });
  }
  const words = {
    whose: "Rollcall's certificate",
    whenExpired: ', so servers reject it',
    renew: 'enroll a new one: rollcall enroll TOKEN',
  };
  return judgeEnd(here, 'client-certificate', notAfterMs, nowMs, words);
}

/**
 * `notAfterMs` comes from the presented or the configured certificate. Rollcall itself checks only the
 * fingerprint.
 */
export const examineClusterCertificate = (name: string, notAfterMs: number, nowMs: number): Finding =>
  judgeEnd(about(name, name), 'cluster-certificate', notAfterMs, nowMs, {
    whose: 'the cluster certificate',
    whenExpired:
      ': Rollcall still works because it checks only the fingerprint, but other clients may reject it',
    renew: 'renew it (lxc or incus cluster update-certificate), then update the fingerprint in Rollcall',
  });

type Words = { whose: string; whenExpired: string; renew: string };

function judgeEnd(
  here: Speaker,
  check: Check,
  notAfterMs: number,
  nowMs: number,
  { whose, whenExpired, renew }: Words,
): Finding {
  const figures = { notAfterMs };
  const [day, leftMs] = [toDay(notAfterMs), notAfterMs - nowMs];
  if (leftMs <= 0) return here.problem(check, `${whose} expired on ${day}${whenExpired}`, renew, figures);
  if (leftMs > CERTIFICATE_NOTICE_MS) return here.ok(check, `${whose} is valid until ${day}`, figures);
  const days = Math.ceil(leftMs / DAY_MS);
  const what = `${whose} expires on ${day}, in ${days === 1 ? 'a day' : `${days} days`}`;
  return here.warning(check, what, renew, figures);
}

/**
 * Reports only a valid HTTPS certificate. Errors and upcoming expiry are reported by the configuration check.
 */
export function examineHttpsCertificate({ pair, written }: TlsConfig, nowMs: number): Finding[] {
  const { names, notAfterMs } = pair;
  if (expiresSoon(notAfterMs, nowMs) !== null) return [];
  const whom = names.length === 0 ? '' : `, for ${names.join(', ')}`;
  const path = resolve(written.directory, written.cert);
  const what = `the HTTPS certificate is valid until ${toDay(notAfterMs)}${whom}`;
  return [about(path).ok('https-certificate', what, { notAfterMs })];
}
