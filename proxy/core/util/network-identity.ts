/** Reads the names and addresses by which a cluster would know this machine. */

import { type NetworkInterfaceInfo, hostname, networkInterfaces } from 'node:os';

/** Interfaces without a link are missing. MAC addresses are lowercase. */
export type NetworkIdentity = { hostname: string; addresses: readonly string[]; macs: readonly string[] };

/** Listing is slow on a host with hundreds of instances, but addresses can arrive after startup. */
const CACHE_MS = 10_000;
let cached: { identity: NetworkIdentity; atMs: number } | undefined;

export function readNetworkIdentity(): NetworkIdentity {
  const atMs = performance.now();
  if (cached === undefined || atMs - cached.atMs > CACHE_MS) {
    const interfaces = listInterfaces();
    const addresses = interfaces.map(({ address }) => address);
    cached = { identity: { hostname: hostname(), addresses, macs: interfaces.map(({ mac }) => mac) }, atMs };
  }
  return cached.identity;
}

function listInterfaces(): NetworkInterfaceInfo[] {
  try {
    return Object.values(networkInterfaces()).flatMap((entries) => entries ?? []);
  } catch {
    // A sandbox can deny netlink sockets.
    return [];
  }
}
