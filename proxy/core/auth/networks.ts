import { BlockList, isIP, isIPv4, isIPv6 } from 'node:net';

/** Returns a function that matches an IP against addresses and CIDR ranges. Invalid input never matches. */
export function createNetworkMatcher(nets: readonly string[]): (address: string) => boolean {
  const list = new BlockList();
  for (const net of nets) {
    const [address = '', prefix] = net.split('/');
    const family = isIPv6(address) ? 'ipv6' : 'ipv4';
    if (prefix === undefined) list.addAddress(address, family);
    else list.addSubnet(address, Number(prefix), family);
  }
  return (address) => isIP(address) !== 0 && list.check(address, isIPv6(address) ? 'ipv6' : 'ipv4');
}

/** Normalizes a socket address by unwrapping IPv4-mapped IPv6 and removing the zone ID. */
export function normalizeAddress(address: string): string {
  const [, inner = ''] = /^::ffff:([0-9.]+)$/i.exec(address) ?? [];
  return isIPv4(inner) ? inner : address.replace(/%.*$/, '');
}
