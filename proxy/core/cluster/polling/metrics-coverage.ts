/** Decides whether a member's metrics account for all of its instances. A restricted certificate gets only some. */

import { isLimitedToProjects } from '#core/domain/access/grant.ts';
import type { Server } from '#core/domain/server-behavior.ts';
import type { Grant } from '#core/wire/grant.ts';

export type CoverageEvidence = {
  product: Server['product'];
  /** The permissions of the client certificate. */
  grant: Grant | null;
  hasDaemonSeries: boolean;
  /** Looks up the metrics certificate in the trust store. Null if the client certificate read the metrics. */
  isUnrestricted: (() => Promise<boolean>) | null;
};

export async function coversAllProjects(evidence: CoverageEvidence): Promise<boolean> {
  const { product, grant, hasDaemonSeries, isUnrestricted } = evidence;
  // Incus withholds the daemon's series from a certificate that is restricted to projects. LXD 5.21 and 6 do not.
  const hasProof = product === 'incus' && hasDaemonSeries;
  // With a scriptlet, every restricted client gets the daemon's series.
  if (isUnrestricted === null) return hasProof && grant !== null && !isLimitedToProjects(grant);
  // Incus 6 can omit those series for any certificate (lxc/incus#2534).
  return hasProof || isUnrestricted();
}
