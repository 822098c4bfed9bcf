import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer } from 'ws';
import type { WebSocket } from 'ws';
import type { Clock } from '../core/util/clock.ts';
import type { Delays } from './delays.ts';
import { bytesOf, failure, notAuthorized, notFound, notImplemented } from './envelope.ts';
import type { SimResponse } from './envelope.ts';
import type { Node } from './fleet.ts';
import type { EventBus, EventFrame } from './lifecycle.ts';
import { denial, isTrue, mayViewAll, mayView } from './permissions.ts';
import type { Projects } from './projects.ts';
import type { Client, Trust } from './trust.ts';
import type { SimulatedVersion } from './versions.ts';

const openTypes = ['lifecycle', 'operation'];
const privilegedTypes = { lxd: ['logging', 'ovn', 'security'], incus: ['logging', 'network-acl'] };

type Options = {
  clock: Clock;
  events: EventBus;
  delays: Delays;
  projects: Projects;
  version: SimulatedVersion;
  pingIntervalMs: number;
};

type Upgrade = {
  request: IncomingMessage;
  socket: Duplex;
  head: Buffer;
  pathname: string;
  query: URLSearchParams;
  client: Client;
  node: Node;
};

type Subscriber = {
  webSocket: WebSocket;
  types: ReadonlySet<string>;
  /**
   * Whether the subscriber receives the events of `project`, which is undefined for events that belong to no
   * project.
   */
  includesProject: (project: string | undefined) => boolean;
  node: Node;
};

/**
 * Serves `GET /1.0/events` for all members. Each socket carries the events of the whole cluster and is pinged
 * on connect and periodically. A frozen member sends no events, pings or pongs.
 */
export class EventSockets {
  readonly #options: Options;
  readonly #server = new WebSocketServer({ noServer: true, autoPong: false, maxPayload: 64 * 1024 });
  readonly #subscribers = new Set<Subscriber>();

  constructor(options: Options) {
    this.#options = options;
    options.events.subscribe((frame) => {
      const delayMs = options.delays.next();
      if (delayMs === 0) this.#send(frame);
      else options.clock.setTimeout(() => this.#send(frame), delayMs);
    });
    this.#pingAll();
  }

  /**
   * Handles a request that lacks a WebSocket upgrade. It returns 400, unless there is a permission or
   * parameter error.
   */
  respond(method: string, query: URLSearchParams, client: Client): SimResponse {
    if (client.trust !== 'untrusted' && method !== 'GET') return notImplemented(this.#options.version);
    return (
      this.#refusal(typesOf(query, client.trust), query, client) ?? { httpStatus: 400, body: 'Bad Request\n' }
    );
  }

  accept({ request, socket, head, pathname, query, client, node }: Upgrade): void {
    const types = typesOf(query, client.trust);
    const refusal =
      pathname === '/1.0/events' ? this.#refusal(types, query, client) : notFound(this.#options.version);
    if (refusal) {
      rejectUpgrade(socket, refusal);
      return;
    }
    this.#server.handleUpgrade(request, socket, head, (webSocket) => {
      const subscriber = {
        webSocket,
        types: new Set(types),
        includesProject: this.#projectFilter(query, client),
        node,
      };
      this.#subscribers.add(subscriber);
      webSocket.on('close', () => this.#subscribers.delete(subscriber));
      webSocket.on('error', () => webSocket.terminate());
      webSocket.on('ping', (data) => {
        if (!node.daemon.frozen) webSocket.pong(data);
      });
      webSocket.ping();
    });
  }

  #refusal(types: readonly string[], query: URLSearchParams, client: Client): SimResponse | undefined {
    const { trust } = client;
    if (trust === 'untrusted') return notAuthorized(this.#options.version);
    const { version } = this.#options;
    const badRequest = version.name === 'lxd-5.0' ? 500 : 400;
    const project = query.get('project') ?? '';
    const wantsAll = isTrue(query.get('all-projects'));
    if (wantsAll && project !== '') {
      return failure(badRequest, 'Cannot specify a project when requesting all projects');
    }
    if (version.name !== 'lxd-5.0' && !wantsAll && !mayView(client, project || 'default')) {
      return version.product === 'incus'
        ? failure(403, `User does not have permission for project "${project || 'default'}"`)
        : denial(client, version);
    }
    const privileged = privilegedTypes[version.product];
    const unknown = types.find((type) => !openTypes.includes(type) && !privileged.includes(type));
    if (unknown !== undefined) return failure(badRequest, `"${unknown}" isn't a supported event type`);
    if (!mayViewAll(client) && types.some((type) => privileged.includes(type))) {
      return failure(version.refusedEventsStatus, 'Forbidden');
    }
    return undefined;
  }

  /**
   * Except on LXD 5.0, a restricted certificate receives only the events of its own projects. An identity receives
   * those of the projects that exist when the socket opens.
   */
  #projectFilter(query: URLSearchParams, client: Client): Subscriber['includesProject'] {
    const project = query.get('project') || 'default';
    const wantsAll = isTrue(query.get('all-projects'));
    const { version, projects } = this.#options;
    const isLimited = !mayViewAll(client) && version.name !== 'lxd-5.0';
    const existing = new Set(projects.list().map(({ name }) => name));
    const isIdentity = client.trust === 'viewer' && version.product === 'lxd' && version.name !== 'lxd-5.0';
    return (each) => {
      if (each === undefined && version.guardsServerEvents && client.trust !== 'admin') return false;
      if (isIdentity && each !== undefined && !existing.has(each)) return false;
      if (isLimited && (each === undefined || !mayView(client, each))) return false;
      return wantsAll || each === undefined || each === project;
    };
  }

  #send(frame: EventFrame): void {
    const text = JSON.stringify(frame);
    for (const { webSocket, types, includesProject, node } of this.#subscribers) {
      const isWanted = types.has(frame.type) && includesProject(frame.project);
      const { member, daemon } = node;
      if (!isWanted || member.removed || !this.#options.events.reaches(frame.location, member)) continue;
      if (!daemon.frozen) webSocket.send(text);
      // TCP delivers the event late if the connection outlasts the blocked path.
      else if (member.isPathBlocked) void daemon.whenRunning().then(() => webSocket.send(text));
    }
  }

  #pingAll(): void {
    this.#options.clock.setTimeout(() => {
      for (const { webSocket, node } of this.#subscribers) if (!node.daemon.frozen) webSocket.ping();
      this.#pingAll();
    }, this.#options.pingIntervalMs);
  }
}

function typesOf(query: URLSearchParams, trust: Trust): string[] {
  const requested = query.get('type');
  if (requested) return requested.split(',');
  return trust === 'admin' ? [...openTypes, 'logging'] : openTypes;
}

/** Writes the error response directly to the socket, because an upgrade request has no response object. */
export function rejectUpgrade(socket: Duplex, response: SimResponse): void {
  const body = bytesOf(response);
  socket.end(
    `HTTP/1.1 ${response.httpStatus} Refused\r\nContent-Type: application/json\r\n` +
      `Content-Length: ${body.length}\r\nConnection: close\r\n\r\n${body.toString()}`,
  );
}
