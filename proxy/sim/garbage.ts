import type { ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';

export const garbageKinds = [
  'not-json',
  'truncated-json',
  'wrong-shape',
  'html-502',
  'huge-body',
  'wrong-length',
  'stall',
  'reset',
] as const;
/** The kinds of malformed response. The README describes each. */
export type GarbageKind = (typeof garbageKinds)[number];

const hugeMebibytes = 256;

/** Sends a malformed response instead of `body`. */
export function sendGarbage(response: ServerResponse, kind: GarbageKind, body: string): void {
  const json = { 'Content-Type': 'application/json' };
  switch (kind) {
    case 'not-json':
      response.writeHead(200, json).end('this is not JSON');
      return;
    case 'truncated-json':
      response.writeHead(200, json).end(body.slice(0, Math.floor(body.length / 2)));
      return;
    case 'wrong-shape':
      response.writeHead(200, json).end('{"type":"sync","status_code":200,"metadata":{"members":42}}');
      return;
    case 'html-502':
      response.writeHead(502, { 'Content-Type': 'text/html' });
      response.end('<html><body><h1>502 Bad Gateway</h1></body></html>');
      return;
    case 'huge-body':
      response.writeHead(200, json);
      // The pipeline applies backpressure and stops when the client disconnects.
      pipeline(Readable.from(hugeBody()), response).catch(() => {});
      return;
    case 'wrong-length':
      response.writeHead(200, { ...json, 'Content-Length': Buffer.byteLength(body) + 100 });
      response.write(body, () => response.destroy());
      return;
    case 'stall':
      response.writeHead(200, json);
      response.write(body.slice(0, Math.floor(body.length / 2)));
      return;
    case 'reset':
      response.destroy();
  }
}

/** Valid JSON that contains a 256 MiB string. */
function* hugeBody(): Generator<string> {
  yield '{"type":"sync","status":"Success","status_code":200,"metadata":"';
  const chunk = 'x'.repeat(2 ** 20);
  for (let sent = 0; sent < hugeMebibytes; sent++) yield chunk;
  yield '"}';
}
