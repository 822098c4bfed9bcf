/** What the expiry of the cluster certificate means for the members. */

import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { isAtLeast } from '../is-at-least.ts';
import { changedCertificate } from './trust.ts';

export const RENEWAL_RUNBOOK = 'docs/runbooks.md#renew-the-cluster-certificate';
export const EXPIRY_RUNBOOK = 'docs/runbooks.md#replace-an-expired-cluster-certificate';

/**
 * Whether the members check the certificate's dates when they connect to each other (`tlsClientConfig` in
 * lxd/cluster/tls.go). Incus 6.17 and 6.0.6 only compare it (`tlsTransport`), which no API extension announces.
 */
export function needsValidCertificate({ cluster, members }: ClusterSnapshot): boolean {
  const { product, serverVersion: version } = cluster;
  if (members.length < 2) return false;
  if (product !== 'incus' || version === null) return product === 'lxd';
  return !isAtLeast(version, version.startsWith('6.0.') ? '6.0.6' : '6.17');
}

/** Rollcall knows the dates of the pinned certificate only, and the members may have a new one. */
export function rejectsOwnMembers(snapshot: ClusterSnapshot, nowMs: number): boolean {
  const { serverNotAfterMs } = snapshot.certificates;
  const hasExpired = serverNotAfterMs !== null && serverNotAfterMs <= nowMs;
  return hasExpired && needsValidCertificate(snapshot) && changedCertificate(snapshot) === null;
}
