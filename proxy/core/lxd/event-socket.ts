/** A WebSocket to a cluster server, with the same pin check as other connections. */

import { Agent } from 'node:https';
import { Socket } from 'node:net';
import { WebSocket } from 'ws';
import { USER_AGENT } from '../util/version.ts';
import { type PinnedConnectorOptions, pinnedConnector } from './pinned-connector.ts';

/** This limit is far larger than any event that Rollcall uses. */
const MAX_MESSAGE_BYTES = 1024 * 1024;

export type EventSocket = {
  socket: WebSocket;
  /**
   * Destroys the connection, which emits `close`. A closing handshake would never finish with a frozen
   * server.
   */
  end(): void;
  /** Counts all received bytes, including pings. */
  bytesRead(): number;
  /** Calls `onPong` when the server has responded to a ping that was sent after this call. */
  ping(onPong: () => void): void;
};

/** Keeps at most one ping in flight, so that a frozen server gets no more. */
function createPing(socket: WebSocket): EventSocket['ping'] {
  let sent: (() => void)[] = [];
  const waiting: (() => void)[] = [];
  const sendNext = (): void => {
    if (sent.length > 0 || waiting.length === 0 || socket.readyState !== WebSocket.OPEN) return;
    sent = waiting.splice(0);
    socket.ping();
  };
  socket.on('pong', () => {
    for (const onPong of sent.splice(0)) onPong();
    sendNext();
  });
  return (onPong) => {
    waiting.push(onPong);
    sendNext();
  };
}

/** `origin` is an HTTPS origin, which is converted to `wss:`. */
export function openEventSocket(options: PinnedConnectorOptions, origin: string, path: string): EventSocket {
  const connector = pinnedConnector(options);
  const agent = new Agent();
  agent.createConnection = (_request, callback) => {
    // The callback's type requires a socket even with an error.
    connector.connect(new URL(origin), (error, socket) => callback?.(error, socket ?? new Socket()));
    return null;
  };
  const socket = new WebSocket(`${origin.replace(/^https:/, 'wss:')}${path}`, {
    agent,
    headers: { 'user-agent': USER_AGENT },
    maxPayload: MAX_MESSAGE_BYTES,
    perMessageDeflate: false,
  });
  return { socket, bytesRead: connector.bytesRead, end: connector.destroy, ping: createPing(socket) };
}
