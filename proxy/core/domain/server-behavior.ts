/** The differences between servers that no API extension announces. Those of placement are in `placement/rules.ts`. */

import type { ClusterSnapshot } from '../wire/snapshot.ts';

export type Server = Pick<ClusterSnapshot['cluster'], 'product' | 'serverVersion'>;

/** Whether Incus has a change from patch `lts` of 6.0 and from 6.`feature` on. Null if the version is unknown. */
export function isIncusFrom({ serverVersion }: Server, lts: number, feature: number): boolean | null {
  const [major, minor = 0, patch = 0] = serverVersion?.match(/\d+/g)?.map(Number) ?? [];
  if (major === undefined) return null;
  return major > 6 || (major === 6 && (minor === 0 ? patch >= lts : minor >= feature));
}

/** Whether a reboot from inside a virtual machine begins with `instance-shutdown`, like a power-off. */
export const hidesGuestReboots = (server: Server): boolean =>
  server.product !== 'incus' || isIncusFrom(server, 2, 5) === false;
