/** The differences between servers that no API extension announces. Those of placement are in `placement/rules.ts`. */

import type { ClusterSnapshot } from '../wire/snapshot.ts';
import { isAtLeast } from './is-at-least.ts';

export type Server = Pick<ClusterSnapshot['cluster'], 'product' | 'serverVersion'>;

/** Whether the server is `product` in release `fromMajor`.`fromMinor` or later. False if its version is unknown. */
function isFrom(server: Server, product: Server['product'], fromMajor: number, fromMinor: number): boolean {
  const [major = 0, minor = 0] = server.serverVersion?.match(/\d+/g)?.map(Number) ?? [];
  return server.product === product && (major - fromMajor || minor - fromMinor) >= 0;
}

/** Whether Incus has a change from patch `lts` of 6.0 and from 6.`feature` on. Null if the version is unknown. */
export function isIncusFrom({ serverVersion }: Server, lts: number, feature: number): boolean | null {
  const [major, minor = 0, patch = 0] = serverVersion?.match(/\d+/g)?.map(Number) ?? [];
  if (major === undefined) return null;
  return major > 6 || (major === 6 && (minor === 0 ? patch >= lts : minor >= feature));
}

/** Whether a reboot from inside a virtual machine begins with `instance-shutdown`, like a power-off. */
export const hidesGuestReboots = (server: Server): boolean =>
  server.product !== 'incus' || isIncusFrom(server, 2, 5) === false;

type HealingServer = Server & Pick<ClusterSnapshot['cluster'], 'hasHealing'>;

/** The API extension decides. The version stands in for it where it was not recorded. */
export const canHeal = (server: HealingServer): boolean =>
  server.hasHealing ??
  (server.product !== 'lxd' || (isFrom(server, 'lxd', 5, 21) && !isFrom(server, 'lxd', 6, 10)));

/** Whether healing was removed from the server, as in LXD 6.10. LXD 5.0 never had it. */
export const hasLostHealing = (server: HealingServer): boolean =>
  !canHeal(server) && isFrom(server, 'lxd', 5, 21);

/** Whether the usage of a Ceph RBD pool is the stored data, without its replicas. */
export const reportsStoredCephBytes = (server: Server): boolean => isFrom(server, 'lxd', 6, 10);

/**
 * Whether a server without `user.microcloud` is not part of a MicroCloud. Earlier servers hide the key from most
 * clients, and can belong to a MicroCloud that does not set it.
 */
export const identifiesMicroCloud = (server: Server): boolean => isFrom(server, 'lxd', 6, 10);

/** Whether every request for `/1.0/metrics` measures all storage pools, and so waits for one that hangs. */
export const metricsMeasurePools = (server: Server): boolean => isFrom(server, 'incus', 7, 3);

/**
 * Whether events without a project need `can_view_privileged_events`, which also opens the daemon's log. See `broadcast`
 * in internal/server/events/events.go.
 */
export const withholdsServerEvents = (server: Server): boolean =>
  isFrom(server, 'incus', 7, 7) ||
  (server.product === 'incus' &&
    !isFrom(server, 'incus', 7, 1) &&
    isAtLeast(server.serverVersion ?? '', '7.0.3'));

/** Whether an operation without a project is in `default`. LXD 5.0 omits every project. */
export const namesOperationProjects = (server: Server): boolean =>
  server.product === 'incus' || isFrom(server, 'lxd', 5, 21);
