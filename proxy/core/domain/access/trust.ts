import type { OtherCertificate, Trust } from '#core/wire/trust.ts';

type TrustSource = { trust: Trust; members: readonly unknown[] };

/**
 * Returns the certificate that most members present instead of the pinned one, or null. A majority is
 * required because a cluster certificate update affects all members at once, whereas a single mismatch can be
 * a removed member.
 */
export function changedCertificate({ trust, members }: TrustSource): OtherCertificate | null {
  const [mostCommon] = trust.others;
  if (mostCommon === undefined) return null;
  return mostCommon.by.length * 2 > members.length ? mostCommon : null;
}

/** LXD shortens fingerprints to the same length in its own output. */
const SHORT_DIGITS = 12;
export const shortFingerprint = (fingerprint: string): string => fingerprint.slice(0, SHORT_DIGITS);
