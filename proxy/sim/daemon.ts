import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import net from 'node:net';
import type { Duplex } from 'node:stream';
import { sleep } from '../core/util/clock.ts';
import type { Clock } from '../core/util/clock.ts';

type Options = {
  host: string;
  /** The port to listen on. With 0, a free port is picked and reused after a restart. */
  port: number;
  /** Receives each accepted TCP connection and handles TLS and HTTP. */
  onConnection: (socket: net.Socket) => void;
};

/**
 * The TCP listener of one simulated member. While frozen (like a process after SIGSTOP), it accepts
 * connections but never responds. All members share one HTTPS server, so each member needs only a listener.
 */
export class Daemon {
  readonly #options: Options;
  readonly #connections = new Set<{ destroy(): unknown }>();
  #server: net.Server | undefined;
  #port: number;
  /** Set while the daemon is frozen, and resolved when it resumes. */
  #thawed: PromiseWithResolvers<void> | undefined;
  #unanswered: net.Socket[] = [];
  /** One entry per request that has arrived but has no response yet. */
  readonly pendingResponses = new Set<ServerResponse | Duplex>();
  /** The delay added to every response. It is not scaled by the simulation speed. */
  slowMs = 0;
  clockAheadMs = 0;

  constructor(options: Options) {
    this.#options = options;
    this.#port = options.port;
  }

  get host(): string {
    return this.#options.host;
  }

  get port(): number {
    return this.#port;
  }

  get frozen(): boolean {
    return this.#thawed !== undefined;
  }

  /** Rejects with the system error if the port is unavailable. */
  async listen(): Promise<void> {
    if (this.#server) return;
    const server = net.createServer((socket) => this.#accept(socket));
    this.#server = server;
    server.listen({ host: this.#options.host, port: this.#port, backlog: 511 });
    try {
      await once(server, 'listening');
    } catch (error) {
      this.#server = undefined;
      throw error;
    }
    const address = server.address();
    if (address && typeof address === 'object') this.#port = address.port;
  }

  /** Closes the port and destroys all connections immediately. */
  async close(): Promise<void> {
    const server = this.#server;
    this.#server = undefined;
    this.#thawed = undefined;
    this.#unanswered = [];
    for (const connection of this.#connections) connection.destroy();
    this.#connections.clear();
    if (server) await new Promise<void>((resolve) => server.close(() => resolve()));
  }

  freeze(): void {
    this.#thawed ??= Promise.withResolvers();
  }

  thaw(): void {
    const thawed = this.#thawed;
    this.#thawed = undefined;
    for (const socket of this.#unanswered.splice(0))
      if (!socket.destroyed) this.#options.onConnection(socket);
    thawed?.resolve();
  }

  /** Resolves as soon as the daemon is not frozen. Never resolves if the daemon is closed while frozen. */
  async whenRunning(): Promise<void> {
    await this.#thawed?.promise;
  }

  /** Destroys `connection` when the daemon closes. */
  track(connection: { destroy(): unknown; once(event: 'close', listener: () => void): unknown }): void {
    this.#connections.add(connection);
    connection.once('close', () => this.#connections.delete(connection));
  }

  #accept(socket: net.Socket): void {
    this.track(socket);
    socket.on('error', () => socket.destroy());
    socket.setNoDelay(true);
    if (this.frozen) this.#unanswered.push(socket);
    else this.#options.onConnection(socket);
  }
}

/** Reopens the port with retries, because an outgoing connection may be using it temporarily. */
export async function listenAgain(daemon: Daemon, clock: Clock): Promise<void> {
  for (let triesLeft = 50; ; triesLeft--) {
    try {
      await daemon.listen();
      return;
    } catch (error) {
      if (triesLeft === 0) throw error;
      await sleep(clock, 100);
    }
  }
}
