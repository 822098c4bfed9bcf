/** Labels for a certificate's permissions and expiry. */

import { formatDuration } from '~domain/text/duration.ts';
import { DAY_MS } from '~domain/time.ts';
import type { Grant } from '~wire/grant.ts';

/** `allowWriteAccess` is the cluster's option of that name. */
export function describeGrant(
  grant: Grant | null,
  allowWriteAccess: boolean = false,
): { label: string; needsAttention: boolean } {
  if (grant === null) return { label: 'permissions unknown', needsAttention: false };
  const { kind, projects, groups } = grant;
  if (grant.scriptlet === true) return { label: 'restricted, with scriptlet', needsAttention: false };
  if (kind === 'restricted')
    return {
      label: ['restricted', projects.join(', ')].filter((part) => part !== '').join(' to '),
      needsAttention: false,
    };
  if (kind === 'identity')
    return {
      label:
        groups.length === 0
          ? 'No group'
          : `${groups.length === 1 ? 'Group' : 'Groups'}: ${groups.join(', ')}`,
      needsAttention: false,
    };
  return { label: kind, needsAttention: !allowWriteAccess };
}

/** Matches the threshold at which the cluster verdict warns about an expiring certificate. */
const EXPIRY_WARNING_MS = 30 * DAY_MS;

/** Returns null unless the certificate has expired or expires soon. */
export function expiryWarning(notAfterMs: number | null, nowMs: number): string | null {
  if (notAfterMs === null || notAfterMs - nowMs > EXPIRY_WARNING_MS) return null;
  const leftMs = notAfterMs - nowMs;
  return leftMs > 0 ? `expires in ${formatDuration(leftMs)}` : `expired ${formatDuration(-leftMs)} ago`;
}
