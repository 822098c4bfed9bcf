/**
 * Holds requests until the undici pool of their server can take them. The pool's own queue is not enough: it
 * still connects for a canceled request, and it cannot restrict a request to the connections that are open.
 */

import { setImmediate as nextTurn } from 'node:timers/promises';
import type * as Undici from 'undici';
import { IDLE_TIMEOUT_MS } from '../domain/server-timings.ts';
import { err } from '../util/result.ts';
import { loadUndici } from '../util/undici.ts';
import type { Failure } from '../wire/snapshot.ts';
import type { Exchange } from './exchange.ts';
import { closedByRollcall } from './failure.ts';
import type { PinnedConnector } from './pinned-connector.ts';

/**
 * Maximum connections per server. The limit is high enough that blocked member list requests leave one free
 * for the probe. Costly requests have their own limits.
 */
const MAX_CONNECTIONS = 9;

const POOL_OPTIONS: Undici.Pool.Options = {
  allowH2: false,
  keepAliveTimeout: IDLE_TIMEOUT_MS,
  keepAliveMaxTimeout: IDLE_TIMEOUT_MS,
  // Each exchange has one deadline for all of its phases.
  headersTimeout: 0,
  bodyTimeout: 0,
};

export type RequestQueue = {
  add(origin: string, exchange: Exchange): void;
  /** Closes all connections and rejects further requests. */
  close(): void;
};

type Server = {
  pool: Undici.Pool;
  waiting: Set<Exchange>;
  /** The number of costly requests in the pool. */
  costly: number;
  /**
   * Set while requests wait because the server has replaced its certificate. Its open connections passed the
   * pin check and still work, and only they can announce the new certificate.
   */
  mismatch: Failure | null;
};

export function createRequestQueue(connector: PinnedConnector): RequestQueue {
  const { Pool } = loadUndici();
  const servers = new Map<string, Server>();
  let isClosed = false;

  const connect: Undici.buildConnector.connector = (address, callback) => {
    if (isClosed) return queueMicrotask(() => callback(closedByRollcall(), null));
    connector.connect(address, (error, socket) => {
      // The request's deadline timer decides whether the process stays alive.
      if (error === null) callback(null, socket.unref());
      else callback(error, null);
    });
  };
  const addServer = (origin: string): Server => {
    const pool = new Pool(new URL(origin).origin, { ...POOL_OPTIONS, connect });
    const server: Server = { pool, waiting: new Set(), costly: 0, mismatch: null };
    const afterClose = (): void => {
      sendWaiting(server);
      const { connected, size } = pool.stats;
      if (connected + size + server.waiting.size === 0 && servers.get(origin) === server)
        servers.delete(origin);
    };
    // During the event, the pool still counts a request that was canceled.
    const onClose = (): void => queueMicrotask(afterClose);
    pool.on('disconnect', onClose).on('connectionError', onClose);
    servers.set(origin, server);
    return server;
  };

  return {
    add(origin, exchange) {
      if (servers.has(origin) || URL.parse(origin)?.protocol === 'https:')
        enqueue(servers.get(origin) ?? addServer(origin), exchange);
      else exchange.settle(err({ kind: 'unreachable', message: `"${origin}" is not a usable address` }));
    },
    close() {
      isClosed = true;
      connector.destroy();
    },
  };
}

function enqueue(server: Server, exchange: Exchange): void {
  server.waiting.add(exchange);
  sendWaiting(server);
  if (server.mismatch !== null && server.waiting.has(exchange)) exchange.onDeferred(server.mismatch);
}

function sendWaiting(server: Server): void {
  for (const exchange of server.waiting) {
    if (!exchange.isSettled) {
      if (!hasCapacity(server)) return;
      void send(server, exchange);
    }
    server.waiting.delete(exchange);
  }
  server.mismatch = null;
}

function hasCapacity({ pool, costly, mismatch }: Server): boolean {
  const { connected, free, size } = pool.stats;
  return mismatch !== null && connected > 0 ? free > 0 : size - costly < MAX_CONNECTIONS;
}

async function send(server: Server, exchange: Exchange): Promise<void> {
  server.costly += Number(exchange.isCostly);
  const result = await exchange.send(server.pool);
  server.costly -= Number(exchange.isCostly);
  if (!result.ok && result.error.kind === 'pin-mismatch' && server.pool.stats.connected > 0) {
    server.mismatch = result.error;
    return enqueue(server, exchange);
  }
  // undici frees a connection one turn after the response. A request before that would open another one.
  await nextTurn();
  exchange.settle(result);
  sendWaiting(server);
}
