/** Labels for a certificate's permissions and expiry. */
import { formatDuration } from '~domain/duration.ts';
import type { Grant } from '~wire/grant.ts';
import { DAY_MS } from '~domain/time.ts';

export function grantTold(grant: Grant | null): { word: string; asks: boolean } {
  if (grant === null) return { word: 'permissions unknown', asks: false };
  const { kind, projects, groups } = grant;
  if (kind === 'restricted')
    return {
      word: ['restricted', projects.join(', ')].filter((part) => part !== '').join(' to '),
      asks: false,
    };
  if (kind === 'identity')
    return { word: `identity in ${groups.length === 0 ? 'no group' : groups.join(', ')}`, asks: false };
  return { word: kind, asks: true };
}

/** The same threshold that the verdict uses. */
const SOON_MS = 30 * DAY_MS;

/** Returns null unless the certificate has expired or expires soon. */
export function endingTold(notAfterMs: number | null, nowMs: number): string | null {
  if (notAfterMs === null || notAfterMs - nowMs > SOON_MS) return null;
  const leftMs = notAfterMs - nowMs;
  return leftMs > 0 ? `expires in ${formatDuration(leftMs)}` : `expired ${formatDuration(-leftMs)} ago`;
}
