/** A websocket to a server of the cluster, pinned like every other connection, that can be ended at any moment. */
import { Agent } from 'node:https';
import { Socket } from 'node:net';
import { WebSocket } from 'ws';
import { type PinnedConnectorOptions, pinnedConnector } from './pinned-connector.ts';

/** Far more than an event of ours; what an instance's event carries is of no use to us. */
const MAX_MESSAGE_BYTES = 1024 * 1024;

export type EventSocket = {
  socket: WebSocket;
  /**
   * Ends the connection now; `close` follows. Closing it in the proper way would wait for the server's consent, which a
   * frozen one never gives.
   */
  end(): void;
  /** Grows with all that the server sends, its pings too, which `socket` says nothing of. */
  bytesRead(): number;
};

/** Opens `wss://...` at `origin` (https). */
export function openEventSocket(options: PinnedConnectorOptions, origin: string, path: string): EventSocket {
  const connector = pinnedConnector(options);
  const agent = new Agent();
  agent.createConnection = (_request, callback) => {
    // The types ask for a socket beside an error, too.
    connector.connect(new URL(origin), (error, socket) => callback?.(error, socket ?? new Socket()));
    return null;
  };
  const socket = new WebSocket(`${origin.replace(/^https:/, 'wss:')}${path}`, {
    agent,
    maxPayload: MAX_MESSAGE_BYTES,
    perMessageDeflate: false,
  });
  return { socket, bytesRead: connector.bytesRead, end: connector.destroy };
}
