/** An `/api/stream` client on a raw socket, so that a test can control when it reads. */

import { type Socket, connect } from 'node:net';
import { type ReceivedSseEvent, parseEvents } from './sse.ts';

export type StreamClient = {
  socket: Socket;
  /** The status line and headers, once received. */
  head(): string;
  /** The body of all complete chunks received so far. */
  body(): string;
  events(): readonly ReceivedSseEvent[];
  ended(): boolean;
  /** Whether the server sent the final chunk, as opposed to aborting the connection. */
  complete(): boolean;
};

export function openStream(port: number, query = '', headers: readonly string[] = []): StreamClient {
  let ended = false;
  let head: string | null = null;
  const body = createDechunker();
  const socket = connect(port, '127.0.0.1', () => {
    socket.write([`GET /api/stream${query} HTTP/1.1`, 'Host: localhost', ...headers, '', ''].join('\r\n'));
  });
  let start = Buffer.alloc(0);
  socket.on('data', (bytes: Buffer) => {
    if (head !== null) {
      body.add(bytes);
      return;
    }
    start = Buffer.concat([start, bytes]);
    const end = start.indexOf('\r\n\r\n');
    if (end < 0) return;
    head = start.subarray(0, end).toString();
    body.add(start.subarray(end + 4));
  });
  socket.on('error', () => {});
  socket.on('close', () => {
    ended = true;
  });

  const received: ReceivedSseEvent[] = [];
  let parsedTo = 0;
  return {
    socket,
    head: () => head ?? '',
    body: body.text,
    events() {
      const text = body.text();
      const last = text.lastIndexOf('\n\n');
      if (last < parsedTo) return received;
      // Parse each frame only once, because tests poll and views are large.
      received.push(...parseEvents(text.slice(parsedTo, last + 2)));
      parsedTo = last + 2;
      return received;
    },
    ended: () => ended,
    complete: body.complete,
  };
}

/** Decodes a chunked body incrementally. Malformed data stays in the buffer, so the body never completes. */
function createDechunker() {
  let waiting = Buffer.alloc(0);
  let text = '';
  let complete = false;
  return {
    add(bytes: Buffer): void {
      waiting = Buffer.concat([waiting, bytes]);
      for (;;) {
        const line = waiting.indexOf('\r\n');
        const size = line < 0 ? Number.NaN : Number.parseInt(waiting.subarray(0, line).toString(), 16);
        if (size === 0) complete = true;
        const end = line + 2 + size + 2;
        if (!(size > 0) || end > waiting.length) return;
        text += waiting.subarray(line + 2, line + 2 + size).toString();
        waiting = waiting.subarray(end);
      }
    },
    text: () => text,
    complete: () => complete,
  };
}
