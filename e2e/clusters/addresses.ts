import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { Address } from '#core/lxd/address.ts';

/** Assigns listen addresses to members, which are numbered from 1. */
export type Network = { addressOf(member: number): Address };

const LAST_HOST = 250;

/**
 * Picks a random network in 127.0.0.0/8, with one host per member, and a random port below the ephemeral
 * range. Port 8443 is avoided because a system LXD binds it on every address.
 */
export function randomNetwork(random: (min: number, max: number) => number = randomInt): Network {
  const second = random(16, 255);
  const third = random(0, 255);
  const hostOf = (member: number) => {
    if (member < 1 || member > LAST_HOST) throw new RangeError(`no address for member ${member}`);
    return `127.${second}.${third}.${member}`;
  };
  const port = random(20_000, 30_000);
  return { addressOf: (member) => ({ host: hostOf(member), port }) };
}

/** IPv6 has only one loopback address, so each member gets its own port. */
export function randomNetwork6(random: (min: number, max: number) => number = randomInt): Network {
  const before = random(20_000, 30_000);
  return { addressOf: (member) => ({ host: '::1', port: before + member }) };
}

/** Picks an unused network. Concurrent runs can collide, with a probability of 1 in 600 million. */
export async function freeNetwork(members: number, pick: () => Network = randomNetwork): Promise<Network> {
  for (let attempt = 0; attempt < 20; attempt += 1) {
    const network = pick();
    const addresses = Array.from({ length: members }, (_, index) => network.addressOf(index + 1));
    const free = await Promise.all(addresses.map(isFree));
    if (free.every(Boolean)) return network;
  }
  throw new Error('no free loopback addresses found');
}

async function isFree({ host, port }: Address): Promise<boolean> {
  const server = createServer();
  try {
    server.listen({ host, port, exclusive: true });
    await once(server, 'listening');
    return true;
  } catch {
    return false;
  } finally {
    server.close();
  }
}
