/**
 * Manages the WebSockets of `/1.0/events`. Each event is redacted once for all clients. Incoming messages are
 * ignored, and clients that stop reading or responding to pings are disconnected.
 */

import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocket, WebSocketServer } from 'ws';
import type { EventFrames } from '#core/cluster/event-frames.ts';
import type { RedactedFrame } from '#core/lxd/redact/event.ts';
import type { EventFilter } from './allow-list.ts';

export type EventSocketsOptions = {
  maxSockets: number;
  pingIntervalMs: number;
  /** A client whose send buffer exceeds this size is disconnected. */
  maxBufferedBytes: number;
  /** Called for an invalid handshake. Must send a response and close the socket. */
  onBadHandshake(socket: Duplex): void;
};

export type Upgrade = { request: IncomingMessage; socket: Duplex; head: Buffer };

export type EventSockets = {
  isFull(): boolean;
  /**
   * Completes the handshake and starts sending the events that match `filter`. Returns a function that closes
   * the socket when the client loses access.
   */
  accept(upgrade: Upgrade, events: EventFrames, filter: EventFilter): () => void;
  /** Sends a close frame to all clients, and terminates those still connected after a second. */
  close(): void;
};

/** Clients are not expected to send messages. A larger message closes the connection. */
const MAX_MESSAGE_BYTES = 1024;
const CLOSING_GRACE_MS = 1000;
/** LXD disconnects a client after the same number of missed pongs. */
const MAX_MISSED_PONGS = 2;
const GOING_AWAY = 1001;
const POLICY_VIOLATION = 1008;

type Client = { socket: WebSocket; filter: EventFilter; missedPongs: number };
type Subscription = { clients: Set<Client>; stopListening(): void };

export function createEventSockets(options: EventSocketsOptions): EventSockets {
  const { maxSockets, pingIntervalMs, maxBufferedBytes, onBadHandshake } = options;
  const server = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    perMessageDeflate: false,
    maxPayload: MAX_MESSAGE_BYTES,
  });
  server.on('wsClientError', (_error, socket) => onBadHandshake(socket));
  const subscriptions = new Map<EventFrames, Subscription>();
  const clients = new Set<Client>();

  const dropIfStuck = ({ socket }: Client): void => {
    if (socket.bufferedAmount > maxBufferedBytes) socket.terminate();
  };

  const ping = (client: Client): void => {
    if (client.missedPongs > MAX_MISSED_PONGS) {
      client.socket.terminate();
      return;
    }
    client.missedPongs += 1;
    if (client.socket.readyState === WebSocket.OPEN) client.socket.ping();
    dropIfStuck(client);
  };
  const pingTimer = setInterval(() => {
    for (const client of clients) ping(client);
  }, pingIntervalMs);

  const subscriptionFor = (events: EventFrames): Subscription => {
    const present = subscriptions.get(events);
    if (present !== undefined) return present;
    const subscribers = new Set<Client>();
    const send = (frame: RedactedFrame): void => {
      const text = Buffer.from(JSON.stringify(frame));
      for (const client of subscribers) {
        if (client.socket.readyState !== WebSocket.OPEN || !matchesFilter(frame, client.filter)) continue;
        client.socket.send(text, { binary: false });
        dropIfStuck(client);
      }
    };
    const stopListening = events.listen(send, () => closeAll(subscribers));
    const subscription = { clients: subscribers, stopListening };
    subscriptions.set(events, subscription);
    return subscription;
  };

  const leave = (events: EventFrames, client: Client): void => {
    clients.delete(client);
    const subscription = subscriptions.get(events);
    subscription?.clients.delete(client);
    if (subscription?.clients.size !== 0) return;
    subscription.stopListening();
    subscriptions.delete(events);
  };

  return {
    isFull: () => clients.size >= maxSockets,
    accept({ request, socket: raw, head }, events, filter) {
      let end = (): void => {};
      server.handleUpgrade(request, raw, head, (socket) => {
        end = () => {
          socket.close(POLICY_VIOLATION);
          setTimeout(() => socket.terminate(), CLOSING_GRACE_MS).unref();
        };
        const client: Client = { socket, filter, missedPongs: 0 };
        clients.add(client);
        subscriptionFor(events).clients.add(client);
        // Errors, such as an oversized message, are always followed by a close event, which cleans up.
        socket.on('error', () => {});
        socket.on('close', () => leave(events, client));
        socket.on('pong', () => {
          client.missedPongs = 0;
        });
        // A client that sends pings without reading the pongs would fill the send buffer.
        socket.on('ping', () => dropIfStuck(client));
        ping(client);
      });
      return () => end();
    },
    close() {
      clearInterval(pingTimer);
      closeAll(clients);
    },
  };
}

function closeAll(clients: ReadonlySet<Client>): void {
  for (const { socket } of clients) socket.close(GOING_AWAY);
  const terminateAll = (): void => {
    for (const { socket } of clients) socket.terminate();
  };
  setTimeout(terminateAll, CLOSING_GRACE_MS).unref();
}

/** As in LXD, events without a project pass every project filter. */
function matchesFilter({ type, project }: RedactedFrame, filter: EventFilter): boolean {
  if (!filter.types.has(type)) return false;
  return filter.project === null || project === undefined || project === '' || project === filter.project;
}
