/** Limits open connections or streams per client, so that one client cannot exhaust them. */

import { BlockList, isIPv6 } from 'node:net';
import { clientNetworkOf } from '../auth/client-address.ts';

export type Quota = {
  readonly limit: number;
  isFull(address: string): boolean;
  /** Takes one slot and returns an idempotent function that releases it. */
  acquire(address: string): () => void;
};

const loopback = new BlockList();
loopback.addSubnet('127.0.0.0', 8, 'ipv4');
loopback.addAddress('::1', 'ipv6');
const isLoopback = (address: string): boolean => loopback.check(address, isIPv6(address) ? 'ipv6' : 'ipv4');

/**
 * The limit applies per IPv4 address or IPv6 /64 prefix. Loopback is exempt, because it is either the
 * operator or a reverse proxy missing from `trustedProxies`, in which case all users share that address.
 */
export function createQuota(limit: number): Quota {
  const taken = new Map<string, number>();
  return {
    limit,
    isFull: (address) => !isLoopback(address) && (taken.get(clientNetworkOf(address)) ?? 0) >= limit,
    acquire(address) {
      const net = clientNetworkOf(address);
      taken.set(net, (taken.get(net) ?? 0) + 1);
      let released = false;
      return () => {
        if (released) return;
        released = true;
        const left = (taken.get(net) ?? 0) - 1;
        if (left > 0) taken.set(net, left);
        else taken.delete(net);
      };
    },
  };
}
