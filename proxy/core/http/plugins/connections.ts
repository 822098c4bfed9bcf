/** Limits connections per client, so that one client cannot exhaust them with idle sockets. */

import type { Server, Socket } from 'node:net';
import type { ClientOf } from '#core/auth/client-address.ts';
import type { Quota } from '../quota.ts';

/** An address reserved for documentation (RFC 5737), so no real client has it. */
const SENTINEL_ADDRESS = '192.0.2.1';

/**
 * Returns the address that the connection counts against. Returns null for a trusted proxy, whose address is
 * shared by many clients.
 */
function countedAddress(socket: Socket, clientOf: ClientOf): string | null {
  const isProxy =
    clientOf({ socket, headers: { 'x-forwarded-for': SENTINEL_ADDRESS } }).address === SENTINEL_ADDRESS;
  return isProxy ? null : clientOf({ socket, headers: {} }).address;
}

export function limitConnections(server: Server, quota: Quota, clientOf: ClientOf): void {
  server.on('connection', (socket) => {
    const address = countedAddress(socket, clientOf);
    if (address === null) return;
    if (quota.isFull(address)) socket.destroy();
    else socket.once('close', quota.acquire(address));
  });
}
