import type { IncomingMessage, ServerResponse } from 'node:http';
import { Server } from 'node:https';
import type net from 'node:net';
import type { Duplex } from 'node:stream';
import { json } from 'node:stream/consumers';
import { TLSSocket } from 'node:tls';
import { sleep } from '../core/util/clock.ts';
import type { CertifiedKey } from '../core/util/self-signed.ts';
import { lookUpFailure } from './database-failure.ts';
import { bytesOf } from './envelope.ts';
import type { SimResponse } from './envelope.ts';
import { etagHash } from './etag.ts';
import { rejectUpgrade } from './event-sockets.ts';
import type { EventSockets } from './event-sockets.ts';
import type { Fleet } from './fleet.ts';
import { sendGarbage } from './garbage.ts';
import type { GarbageKind } from './garbage.ts';
import type { Cluster } from './request.ts';
import { handleRequest } from './routes.ts';
import type { Client } from './trust.ts';

/**
 * A request is logged when it arrives, even if it never gets a response. `path` includes the query string.
 */
export type LoggedRequest = {
  atMs: number;
  member: string;
  trust: Client['trust'];
  method: string;
  path: string;
};

const maxLoggedRequests = 20_000;

export type SharedServerOptions = {
  fleet: Fleet;
  cluster: Cluster;
  eventSockets: EventSockets;
  /** The latest requests, oldest first. */
  log: LoggedRequest[];
};

/**
 * The HTTPS server shared by all members that present the same certificate. It does not listen itself. The
 * daemons pass it their connections, and the local port identifies the member.
 */
export class SharedServer {
  readonly #server: Server;
  #options: SharedServerOptions | undefined;

  constructor(certificate: CertifiedKey) {
    this.#server = new Server(
      {
        cert: certificate.certPem,
        key: certificate.keyPem,
        requestCert: true,
        rejectUnauthorized: false,
        ALPNProtocols: ['http/1.1'],
        keepAliveTimeout: 0,
      },
      (request, response) => void this.#serve(request, response),
    );
    this.#server.on('secureConnection', (socket) =>
      this.#options?.fleet.nodeAt(socket)?.daemon.track(socket),
    );
    this.#server.on('upgrade', (request, socket, head) => void this.#upgrade(request, socket, head));
    this.#server.on('tlsClientError', (_error, socket) => socket.destroy());
  }

  /** Replaces the certificate for new connections. */
  present({ certPem, keyPem }: CertifiedKey): void {
    this.#server.setSecureContext({ cert: certPem, key: keyPem });
  }

  open(options: SharedServerOptions): void {
    this.#options = options;
  }

  accept(socket: net.Socket): void {
    if (this.#options) this.#server.emit('connection', socket);
    else socket.destroy();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const arrival = await this.#arrive(request, response);
    if (!arrival) return;
    const { node, client, options, refusal, pathname, query } = arrival;
    const { cluster, eventSockets } = options;
    const { method = 'GET' } = request;
    const body = await readJson(request);
    const ifMatch = request.headers['if-match'];
    const reply =
      refusal ??
      (pathname === '/1.0/events'
        ? eventSockets.respond(method, query, client)
        : await handleRequest(method, pathname, {
            cluster,
            member: node.member,
            client,
            query,
            body,
            ifMatch,
          }));
    if (node.daemon.slowMs > 0) await sleep(cluster.clock, node.daemon.slowMs);
    await node.daemon.whenRunning();
    const author = (reply.forwardedTo && options.fleet.nodeOf(reply.forwardedTo)) ?? node;
    const { clockAheadMs } = author.daemon;
    if (clockAheadMs !== 0)
      response.setHeader('Date', new Date(cluster.clock.nowMs() + clockAheadMs).toUTCString());
    node.daemon.pendingResponses.delete(response);
    respond(response, reply, node.garbage);
  }

  async #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    socket.on('error', () => socket.destroy());
    const arrival = await this.#arrive(request, socket);
    if (!arrival) return;
    const { node, client, options, refusal, pathname, query } = arrival;
    node.daemon.pendingResponses.delete(socket);
    if (refusal) rejectUpgrade(socket, refusal);
    else options.eventSockets.accept({ request, socket, head, pathname, query, client, node });
  }

  /** Logs the request, marks its response as pending and waits until the member is running. */
  async #arrive(request: IncomingMessage, pending: ServerResponse | Duplex) {
    const options = this.#options;
    const { socket, url = '/', method = 'GET' } = request;
    const node = options?.fleet.nodeAt(socket);
    if (!options || !node || !(socket instanceof TLSSocket)) {
      pending.destroy();
      return undefined;
    }
    const { cluster, log } = options;
    const hasTrustStore = node.member.hasTrustStore && !cluster.world.upgrades.isLeftBehind(node.member);
    const client = cluster.trust.clientOf(socket, hasTrustStore);
    const { trust } = client;
    if (log.length >= maxLoggedRequests) log.shift();
    log.push({ atMs: cluster.clock.nowMs(), member: node.member.name, trust, method, path: url });
    const { pendingResponses } = node.daemon;
    pendingResponses.add(pending);
    pending.once('close', () => pendingResponses.delete(pending));
    await cluster.whenRunning(node.member);
    const refusal = await lookUpFailure(client, cluster.world);
    // The path is not decoded.
    const [pathname = '', ...query] = url.split('?');
    return { options, node, client, refusal, pathname, query: new URLSearchParams(query.join('?')) };
  }
}

/** Returns undefined if the body is missing or is not JSON. */
const readJson = async (request: IncomingMessage): Promise<unknown> =>
  request.method === 'GET' || request.method === 'HEAD' ? undefined : json(request).catch(() => undefined);

/** Go's HTTP server sets Content-Length for short bodies and uses chunked encoding for longer ones. */
const chunkedFromBytes = 2048;

/** Sends the response, corrupted if `garbage` is set. */
function respond(response: ServerResponse, reply: SimResponse, garbage: GarbageKind | null): void {
  if (response.destroyed) return;
  const isText = typeof reply.body === 'string';
  const body = bytesOf(reply);
  if (garbage) {
    sendGarbage(response, garbage, body.toString());
    return;
  }
  response.statusCode = reply.httpStatus;
  response.setHeader('Content-Type', isText ? 'text/plain; charset=utf-8' : 'application/json');
  if (reply.httpStatus >= 400) response.setHeader('X-Content-Type-Options', 'nosniff');
  if (reply.etagOf !== undefined) response.setHeader('Etag', `"${etagHash(reply.etagOf)}"`);
  if (reply.location !== undefined) response.setHeader('Location', reply.location);
  if (body.length >= chunkedFromBytes) response.write(body);
  response.end(body.length >= chunkedFromBytes ? undefined : body);
}
