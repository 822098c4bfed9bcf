import { Server } from 'node:https';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type net from 'node:net';
import type { Duplex } from 'node:stream';
import { json } from 'node:stream/consumers';
import { TLSSocket } from 'node:tls';

import type { CertifiedKey } from '../self-signed.ts';
import { lookUpFailure } from './database-failure.ts';
import { sleep } from '../clock.ts';
import { bytesOf } from './envelope.ts';
import type { Answer } from './envelope.ts';
import { etagHash } from './etag.ts';
import { refuseUpgrade } from './event-sockets.ts';
import type { EventSockets } from './event-sockets.ts';
import type { Fleet } from './fleet.ts';
import { sendGarbage } from './garbage.ts';
import type { GarbageKind } from './garbage.ts';
import type { Cluster } from './request.ts';
import { answer } from './routes.ts';
import type { Client } from './trust.ts';

/** A request as it arrived at a member, answered or not; `path` with its query. `trust`: who asked. */
export type LoggedRequest = {
  atMs: number;
  member: string;
  trust: Client['trust'];
  method: string;
  path: string;
};

/** So many are remembered. */
const loggedRequests = 20_000;

export type FrontOptions = {
  fleet: Fleet;
  cluster: Cluster;
  eventSockets: EventSockets;
  /** The latest requests, oldest first. */
  log: LoggedRequest[];
};

/** The one TLS and HTTP/1.1 server behind the ports of all that present the same certificate. It listens nowhere itself:
 *  the daemons hand it their connections, and it knows by the local port of a connection whom the client wanted. */
export class Front {
  readonly #server: Server;
  #options: FrontOptions | undefined;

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
    this.#server.on('secureConnection', (socket) => this.#options?.fleet.nodeAt(socket)?.daemon.own(socket));
    this.#server.on('upgrade', (request, socket, head) => void this.#upgrade(request, socket, head));
    this.#server.on('tlsClientError', (_error, socket) => socket.destroy());
  }

  /** New connections are shown this certificate. */
  present({ certPem, keyPem }: CertifiedKey): void {
    this.#server.setSecureContext({ cert: certPem, key: keyPem });
  }

  /** From now on connections are served. */
  open(options: FrontOptions): void {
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
        ? eventSockets.answer(method, query, client)
        : await answer(method, pathname, { cluster, member: node.member, client, query, body, ifMatch }));
    if (node.daemon.slowMs > 0) await sleep(cluster.clock, node.daemon.slowMs);
    await node.daemon.whenRunning();
    const { clockAheadMs, pendingAnswers } = node.daemon;
    if (clockAheadMs !== 0)
      response.setHeader('Date', new Date(cluster.clock.nowMs() + clockAheadMs).toUTCString());
    pendingAnswers.delete(response);
    respond(response, reply, node.garbage);
  }

  async #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    socket.on('error', () => socket.destroy());
    const arrival = await this.#arrive(request, socket);
    if (!arrival) return;
    const { node, client, options, refusal, pathname, query } = arrival;
    node.daemon.pendingAnswers.delete(socket);
    if (refusal) refuseUpgrade(socket, refusal);
    else options.eventSockets.accept({ request, socket, head, pathname, query, client, node });
  }

  /** Has the request reach its member, which takes as long as that does not run; it owes an answer on `owed` then. */
  async #arrive(request: IncomingMessage, owed: ServerResponse | Duplex) {
    const options = this.#options;
    const { socket, url = '/', method = 'GET' } = request;
    const node = options?.fleet.nodeAt(socket);
    if (!options || !node || !(socket instanceof TLSSocket)) {
      owed.destroy();
      return undefined;
    }
    const { cluster, log } = options;
    const client = cluster.trust.clientOf(socket, node.member);
    const { trust } = client;
    if (log.length >= loggedRequests) log.shift();
    log.push({ atMs: cluster.clock.nowMs(), member: node.member.name, trust, method, path: url });
    const { pendingAnswers } = node.daemon;
    pendingAnswers.add(owed);
    owed.once('close', () => pendingAnswers.delete(owed));
    await cluster.whenRunning(node.member);
    const refusal = await lookUpFailure(client, cluster.world);
    // As it was sent, undecoded.
    const [pathname = '', ...query] = url.split('?');
    return { options, node, client, refusal, pathname, query: new URLSearchParams(query.join('?')) };
  }
}

/** The parsed body; undefined when there is none, or no JSON. */
const readJson = async (request: IncomingMessage): Promise<unknown> =>
  request.method === 'GET' || request.method === 'HEAD' ? undefined : json(request).catch(() => undefined);

/** Go's server counts the length of short bodies and sends longer ones in chunks. */
const chunkedFromBytes = 2048;

/** Puts an answer on the wire, in the daemons' way or as nonsense. */
function respond(response: ServerResponse, reply: Answer, garbage: GarbageKind | null): void {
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
