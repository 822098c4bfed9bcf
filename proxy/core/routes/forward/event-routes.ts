/**
 * `/1.0/events` and `/lxd/:cluster/1.0/events`: a read-only WebSocket, served by the proxy, that relays LXD
 * events.
 */

import type { IncomingMessage } from 'node:http';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import type { Authenticator } from '#core/auth/authenticator.ts';
import { type Viewer, allows, findVisibleCluster } from '#core/auth/viewer.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import type { EventFrames } from '#core/cluster/event-frames.ts';
import { EVENT_PING_INTERVAL_MS } from '#core/domain/server-timings.ts';
import { NOT_ALLOWED, unauthenticatedError } from '#core/http/plugins/authorize.ts';
import { respondOnSocket } from '#core/http/plugins/errors.ts';
import { MISDIRECTED, unknownHostMessage, isAllowedHost, hasSingleHost } from '#core/http/plugins/host.ts';
import { isSameOrigin } from '#core/http/plugins/same-origin.ts';
import { createQuota } from '#core/http/quota.ts';
import { errorEnvelope } from '#core/lxd/envelope.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { type EventFilter, type ForwardRejection, parseForward } from './allow-list.ts';
import { createEventSockets } from './event-sockets.ts';

export type EventsEndpoint = {
  /** The HTTP server's `shouldUpgradeCallback`. A request that is not upgraded is routed normally. */
  shouldUpgrade(request: IncomingMessage): boolean;
  /** Returns the error for an events request that was not upgraded. */
  rejectionFor(request: FastifyRequest): ForwardRejection;
  register(app: FastifyInstance): void;
  close(): void;
};

const MAX_SOCKETS = 200;
const MAX_SOCKETS_PER_ADDRESS = 50;
/** The send buffer limit per client, enough for a few hundred events. */
const MAX_BUFFERED_BYTES = 1024 * 1024;
/** LXD's response to a request without a WebSocket upgrade. */
const BAD_REQUEST: ForwardRejection = { status: 400, error: 'Bad Request' };
const OTHER_ORIGIN: ForwardRejection = {
  status: 403,
  error: 'cross-origin requests for events are not allowed',
};

export type EventsEndpointDeps = {
  clusters: Clusters;
  /**
   * The allowed Host values. They are checked here too, because browsers can open a WebSocket to any host.
   */
  hosts: ReadonlySet<string>;
  access: Authenticator;
};

export function createEventsEndpoint({ clusters, hosts, access }: EventsEndpointDeps): EventsEndpoint {
  const sockets = createEventSockets({
    maxSockets: MAX_SOCKETS,
    pingIntervalMs: EVENT_PING_INTERVAL_MS,
    maxBufferedBytes: MAX_BUFFERED_BYTES,
    onBadHandshake: (socket) =>
      respondOnSocket(socket, BAD_REQUEST.status, errorEnvelope(BAD_REQUEST.status, BAD_REQUEST.error)),
  });

  const quota = createQuota(MAX_SOCKETS_PER_ADDRESS);

  const admit = (
    request: IncomingMessage,
  ): Result<{ events: EventFrames; filter: EventFilter; viewer: Viewer }, ForwardRejection> => {
    const parsed = parseForward(request.url ?? '');
    if (!parsed.ok) return err(parsed.rejection);
    if (parsed.request.kind !== 'listen' || request.method !== 'GET') return err(BAD_REQUEST);
    const { cluster, filter } = parsed.request;
    const { host } = request.headers;
    if (host !== undefined && !isAllowedHost(host, hosts))
      return err({ status: MISDIRECTED, error: unknownHostMessage(host) });
    const viewer = access.viewerOf(request);
    if (viewer === null) {
      const { status, error } = unauthenticatedError(access, request);
      return err({ status, error: error.message });
    }
    if (!allows('viewer', viewer)) return err({ status: 403, error: NOT_ALLOWED.message });
    const target = findVisibleCluster(clusters, cluster, viewer.clusters);
    if (target === undefined) return err({ status: 404, error: 'not found' });
    if (!isSameOrigin(request.headers, access.clientOf(request).secure, access.publicOrigin))
      return err(OTHER_ORIGIN);
    if (quota.isFull(access.clientOf(request).address))
      return err({ status: 429, error: `${quota.limit} sockets are already open from your address` });
    if (sockets.isFull()) return err({ status: 503, error: `${MAX_SOCKETS} sockets are already open` });
    return ok({ events: target.events, filter, viewer });
  };

  return {
    shouldUpgrade: (request) =>
      request.headers.upgrade?.toLowerCase() === 'websocket' && hasSingleHost(request) && admit(request).ok,
    rejectionFor(request) {
      const admission = admit(request.raw);
      if (admission.ok) return BAD_REQUEST;
      if (admission.error !== OTHER_ORIGIN) return admission.error;
      return { ...OTHER_ORIGIN, error: request.server.reportOtherOrigin(request) };
    },
    register(app) {
      app.server.on('upgrade', (request, socket, head) => {
        // Node.js removes its error listener after an upgrade, and an unhandled error would crash the
        // process.
        socket.on('error', () => socket.destroy());
        const admission = admit(request);
        if (admission.ok) {
          const { events, filter, viewer } = admission.value;
          socket.on('close', quota.acquire(access.clientOf(request).address));
          const end = sockets.accept({ request, socket, head }, events, filter);
          socket.on('close', access.onSessionEnd(viewer, end));
          return;
        }
        const { status, error } = admission.error;
        respondOnSocket(socket, status, errorEnvelope(status, error));
      });
    },
    close: sockets.close,
  };
}
