/** Decides whether a member's metrics account for all of its instances. A restricted certificate gets only some. */

import { isLimitedToProjects } from '../../domain/access/grant.ts';
import type { Grant } from '../../wire/grant.ts';

export type CoverageEvidence = {
  /** The permissions of the client certificate. */
  grant: Grant | null;
  hasDaemonSeries: boolean;
  /** Looks up the metrics certificate in the trust store. Null if the client certificate read the metrics. */
  isUnrestricted: (() => Promise<boolean>) | null;
};

export async function coversAllProjects(evidence: CoverageEvidence): Promise<boolean> {
  const { grant, hasDaemonSeries, isUnrestricted } = evidence;
  // With a scriptlet, every restricted client gets the daemon's series.
  if (isUnrestricted === null) return hasDaemonSeries && grant !== null && !isLimitedToProjects(grant);
  // Incus 6 can omit those series for any certificate (lxc/incus#2534).
  return hasDaemonSeries || isUnrestricted();
}
