/**
 * Replaces TCP and TLS in this thread with in-memory connections. HTTP, WebSocket and the certificate checks
 * run unchanged. A handshake exchanges the certificates, but nothing is encrypted.
 */

import { X509Certificate } from 'node:crypto';
import { EventEmitter } from 'node:events';
import net from 'node:net';
import tls from 'node:tls';
import type { Scheduler } from './scheduler.ts';
import { LATENCY_MS, MemorySocket } from './socket.ts';

const FIRST_PORT = 20_000;
const SYN_RETRY_MS = 1000;

type Context = { certificate: X509Certificate | undefined };
type ConnectOptions = { host: string; port: number | string; secureContext?: Context };

const systemError = (syscall: string, code: string, address: string): Error =>
  Object.assign(new Error(`${syscall} ${code} ${address}`), { code, syscall });

const contextOf = ({ cert }: { cert?: string }): Context => ({
  certificate: cert === undefined ? undefined : new X509Certificate(cert),
});

let route: ((port: number) => number | null) | undefined;

/**
 * Chooses the port that receives a new connection. With null, the connection hangs before the TCP handshake, which
 * a real listener cannot simulate.
 */
export function routePackets(choose: (port: number) => number | null): void {
  route = choose;
}

let onReceived: ((port: number, text: string) => void) | undefined;

/** Reports everything that a client learns from a port: an accepted or refused connection, data and the end. */
export function capturePackets(listener: (port: number, text: string) => void): void {
  onReceived = listener;
}

/** Returns a function that resets the network. */
export function installNetwork(scheduler: Scheduler): () => void {
  const listeners = new Map<EventEmitter, net.AddressInfo>();
  let nextPort = FIRST_PORT;

  const connect = ({ host, port: dialed }: ConnectOptions): MemorySocket => {
    const client = new MemorySocket(scheduler, nextPort++);
    client.connecting = true;
    const attempt = (): void => {
      if (client.destroyed) return;
      const port = route === undefined ? Number(dialed) : route(Number(dialed));
      if (port === null) {
        scheduler.add(SYN_RETRY_MS, attempt);
        return;
      }
      const [server] = [...listeners].find(([, at]) => at.address === host && at.port === port) ?? [];
      onReceived?.(port, server === undefined ? 'refused' : 'accepted');
      if (server === undefined) {
        client.destroy(systemError('connect', 'ECONNREFUSED', `${host}:${port}`));
        return;
      }
      client.peer = new MemorySocket(scheduler, port);
      client.peer.peer = client;
      client.connecting = false;
      if (onReceived !== undefined)
        client.on('received', (bytes: Buffer | null) => onReceived?.(port, String(bytes ?? 'closed')));
      server.emit('connection', client.peer);
      client.emit('connect');
    };
    scheduler.add(LATENCY_MS, attempt);
    return client;
  };

  Object.assign(net, { connect, createConnection: connect });
  Object.assign(net.Server.prototype, {
    listen(this: net.Server, { host, port }: { host: string; port: number }) {
      listeners.set(this, { address: host, family: 'IPv4', port: port === 0 ? nextPort++ : port });
      process.nextTick(() => this.emit('listening'));
      return this;
    },
    address(this: net.Server) {
      return listeners.get(this) ?? null;
    },
    close(this: net.Server, onClosed?: () => void) {
      listeners.delete(this);
      if (onClosed !== undefined) this.once('close', onClosed);
      process.nextTick(() => this.emit('close'));
      return this;
    },
  });
  installTls(scheduler, connect);
  return () => {
    route = undefined;
    onReceived = undefined;
    listeners.clear();
    nextPort = FIRST_PORT;
  };
}

function installTls(scheduler: Scheduler, connect: (options: ConnectOptions) => MemorySocket): void {
  const contexts = new WeakMap<tls.Server, Context>();
  Object.assign(tls, {
    TLSSocket: MemorySocket,
    createSecureContext: contextOf,
    connect(options: ConnectOptions) {
      const client = connect(options);
      client.certificate = options.secureContext?.certificate;
      const reset = (): void =>
        void client.destroy(systemError('read', 'ECONNRESET', `${options.host}:${options.port}`));
      return client.once('hangup', reset).once('secureConnect', () => client.off('hangup', reset));
    },
  });
  Object.assign(tls.Server.prototype, {
    setSecureContext(this: tls.Server, options: { cert?: string }) {
      contexts.set(this, contextOf(options));
    },
    /** The handshake finishes only when a server receives the connection, which a frozen daemon delays. */
    emit(this: tls.Server, event: string, ...args: unknown[]) {
      const [socket] = args;
      if (event !== 'connection' || !(socket instanceof MemorySocket))
        return EventEmitter.prototype.emit.call(this, event, ...args);
      socket.certificate = contexts.get(this)?.certificate;
      scheduler.add(LATENCY_MS, () => {
        if (socket.peer?.destroyed === false) socket.peer.emit('secureConnect');
      });
      return EventEmitter.prototype.emit.call(this, 'secureConnection', socket);
    },
  });
}
