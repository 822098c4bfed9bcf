/** The webhook that receives Rollcall's notifications. */

import { once } from 'node:events';
import { createServer } from 'node:http';
import { AlertMessage } from '#core/wire/alerts.ts';
import type { RunLog } from './checker.ts';
import { inTrueTime, trueNow } from './clock.ts';

export type Receiver = { url: string; close(): void };

/** Responds with 503 unless `accepts` returns true. */
export async function startReceiver(messages: RunLog['messages'], accepts: () => boolean): Promise<Receiver> {
  const server = createServer((request, response) => {
    let body = '';
    request.setEncoding('utf8');
    request.on('data', (chunk: string) => (body += chunk));
    request.on('end', () => {
      if (!accepts()) response.statusCode = 503;
      // The checker reads the chat messages from their incidents.
      else if (request.url === '/')
        messages.push({ receivedAtMs: trueNow(), message: AlertMessage.parse(JSON.parse(inTrueTime(body))) });
      response.end();
    });
  });
  await once(server.listen({ host: '127.0.0.1', port: 0 }), 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the receiver has no port');
  return { url: `http://127.0.0.1:${address.port}/`, close: () => void server.close() };
}
