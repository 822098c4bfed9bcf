import type { OtherCertificate, Trust } from '../wire/trust.ts';

type Known = { trust: Trust; members: readonly unknown[] };

/**
 * Returns the certificate that most members present instead of the pinned one, or null. A majority is
 * required because a cluster certificate update affects all members at once, whereas a single mismatch can be
 * a removed member.
 */
export function changedCertificate({ trust, members }: Known): OtherCertificate | null {
  const [most] = trust.others;
  if (most === undefined) return null;
  return most.by.length * 2 > members.length ? most : null;
}

/** The length that LXD uses in its own lists. */
const SHORT_DIGITS = 12;
export const shortFingerprint = (fingerprint: string): string => fingerprint.slice(0, SHORT_DIGITS);
