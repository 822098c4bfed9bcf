/**
 * Keep-alive connection pool for the servers of one cluster. Each connection carries one request at a time.
 */
import { performance } from 'node:perf_hooks';
import type { TLSSocket } from 'node:tls';
import { ConnectionError } from './failure.ts';
import { type PinnedConnector, type PinnedConnectorOptions, pinnedConnector } from './pinned-connector.ts';

/**
 * Maximum connections per server. The limit is high enough that blocked member list requests leave one free
 * for the probe.
 */
const MAX_CONNECTIONS = 9;
/**
 * Servers close idle connections after 30 s. Closing first avoids sending a request on a connection that the
 * server is closing.
 */
const IDLE_TIMEOUT_MS = 25_000;

/** A request that holds a connection or is waiting for one. */
export type Borrower = {
  /** `host` is the value for the `Host` header. */
  onConnected(socket: TLSSocket, host: string): void;
  /** Receives response data. The buffer is overwritten after this call returns. */
  onBytes(bytes: Buffer): void;
  /** The connection ended or could not be opened. `error` is null if the server closed it. */
  onEnded(error: Error | null): void;
  /** A new connection failed the pin check, so the request waits for one that passed it earlier. */
  onDeferred(mismatch: Error): void;
};

export type ConnectionPool = {
  connector: PinnedConnector;
  /** Requests a connection for `borrower`, whose callbacks may be called synchronously. */
  acquire(origin: string, borrower: Borrower): void;
  /**
   * Returns the connection to the pool and stops all callbacks to `borrower`. `isClean` means that the
   * response is complete, so the connection can be reused.
   */
  release(origin: string, borrower: Borrower, isClean: boolean): void;
  /** Closes all connections and rejects further requests. */
  close(): void;
};

type Server = {
  origin: string;
  url: URL;
  connections: Connection[];
  waiting: Borrower[];
  /**
   * Set while requests wait because the server has replaced its certificate. Its open connections passed the
   * pin check and still work, and only they can announce the new certificate.
   */
  mismatch: Error | null;
};
type Connection = {
  server: Server;
  /** Null while connecting. */
  socket: TLSSocket | null;
  borrower: Borrower | null;
  usedAtMs: number;
  idleTimer?: NodeJS.Timeout;
};

export function createConnectionPool(options: PinnedConnectorOptions): ConnectionPool {
  /** The servers that have connections, by origin. */
  const servers = new Map<string, Server>();
  const bySocket = new Map<TLSSocket, Connection>();
  let isClosed = false;
  const connector = pinnedConnector({
    ...options,
    onBytes(socket, bytes) {
      const borrower = bySocket.get(socket)?.borrower ?? null;
      // Unsolicited data would be mistaken for the response to the next request.
      if (borrower === null)
        socket.destroy(new ConnectionError('garbage', 'the server sent data before a request'));
      else borrower.onBytes(bytes);
    },
  });

  const end = (connection: Connection, error: Error | null): void => {
    const { server, socket, borrower } = connection;
    if (!server.connections.includes(connection)) return;
    server.connections = server.connections.filter((each) => each !== connection);
    clearTimeout(connection.idleTimer);
    if (socket !== null) bySocket.delete(socket);
    socket?.destroy();
    borrower?.onEnded(error);
    serveWaiting(server);
  };
  const closeWhenIdle = (connection: Connection): void => {
    const idleMs = connection.borrower === null ? performance.now() - connection.usedAtMs : 0;
    if (idleMs >= IDLE_TIMEOUT_MS) end(connection, null);
    else connection.idleTimer = setTimeout(closeWhenIdle, IDLE_TIMEOUT_MS - idleMs, connection).unref();
  };
  const onConnectFailed = (connection: Connection, error: Error): void => {
    const { server, borrower } = connection;
    const isMismatch = error instanceof ConnectionError && error.kind === 'pin-mismatch';
    if (isMismatch && borrower !== null && server.connections.some(isOpen)) {
      server.mismatch = error;
      connection.borrower = null;
      server.waiting.push(borrower);
      borrower.onDeferred(error);
    }
    end(connection, error);
  };
  const open = (server: Server, borrower: Borrower): void => {
    const connection: Connection = { server, socket: null, borrower, usedAtMs: performance.now() };
    server.connections.push(connection);
    connector.connect(server.url, (error, socket) => {
      if (error !== null) return onConnectFailed(connection, error);
      connection.socket = socket;
      bySocket.set(socket, connection);
      // Only a request's deadline timer may keep the process alive, not an idle connection.
      socket.unref();
      const onClosed = (): void => end(connection, null);
      socket.on('error', (cause: Error) => end(connection, cause));
      socket.on('end', onClosed).on('close', onClosed);
      closeWhenIdle(connection);
      if (socket.destroyed) end(connection, socket.errored);
      else connection.borrower?.onConnected(socket, server.url.host);
    });
  };
  /** Assigns a connection to the request. Returns false if the request must wait for one. */
  const serve = (server: Server, borrower: Borrower): boolean => {
    const { connections, url } = server;
    const free = connections.find(isReady) ?? connections.find(isConnectingUnclaimed);
    if (isClosed) borrower.onEnded(new ConnectionError('reset', 'Rollcall closed the connection'));
    else if (free !== undefined) {
      free.borrower = borrower;
      if (free.socket !== null) borrower.onConnected(free.socket, url.host);
    } else if (server.mismatch !== null && connections.some(isOpen)) return false;
    else if (connections.length < MAX_CONNECTIONS) open(server, borrower);
    else return false;
    return true;
  };
  const serveWaiting = (server: Server): void => {
    for (let next = server.waiting.shift(); next !== undefined; next = server.waiting.shift()) {
      if (serve(server, next)) continue;
      server.waiting.unshift(next);
      return;
    }
    server.mismatch = null;
    if (server.connections.length === 0) servers.delete(server.origin);
  };

  return {
    connector,
    acquire(origin, borrower) {
      if (!servers.has(origin) && !URL.canParse(origin)) {
        borrower.onEnded(new ConnectionError('unreachable', `"${origin}" is not a usable address`));
        return;
      }
      const server = servers.get(origin) ?? {
        origin,
        url: new URL(origin),
        connections: [],
        waiting: [],
        mismatch: null,
      };
      servers.set(origin, server);
      if (serve(server, borrower)) return;
      server.waiting.push(borrower);
      if (server.mismatch !== null) borrower.onDeferred(server.mismatch);
    },
    release(origin, borrower, isClean) {
      const server = servers.get(origin);
      if (server === undefined) return;
      const connection = server.connections.find((each) => each.borrower === borrower);
      if (connection === undefined) {
        server.waiting = server.waiting.filter((each) => each !== borrower);
        return;
      }
      connection.borrower = null;
      connection.usedAtMs = performance.now();
      // A connection that is still opening can be used by the next request.
      if (isClean || connection.socket === null) serveWaiting(server);
      else end(connection, null);
    },
    close() {
      isClosed = true;
      connector.destroy();
    },
  };
}

const isOpen = ({ socket }: Connection): boolean => socket?.destroyed === false;
const isReady = ({ borrower, socket }: Connection): boolean =>
  borrower === null && socket?.destroyed === false;
const isConnectingUnclaimed = ({ borrower, socket }: Connection): boolean =>
  borrower === null && socket === null;
