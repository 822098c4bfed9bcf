import { waitsUnprobed } from '#core/domain/members/upgrade.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

/** A list would hang without the database, or if a load balancer passes it to a member that waits for an upgrade. */
export const canServe = ({ parts, members }: ClusterSnapshot): boolean =>
  parts.members.status !== 'failed' && !members.some(waitsUnprobed);
