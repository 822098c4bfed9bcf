/** Sends raw bytes, because an HTTP client would correct malformed requests. */

import { connect } from 'node:net';

export type RawHttpResponse = { status: number; headers: Map<string, string>; body: string };

const TIMEOUT_MS = 100_000;

/** Sends `bytes` and reads until the server ends the connection; rejects when it never does. */
export function exchange(port: number, bytes: string | Buffer): Promise<RawHttpResponse[]> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    const socket = connect(port, '127.0.0.1', () => socket.write(bytes));
    const timer = setTimeout(() => {
      socket.destroy();
      reject(
        new Error(`the server did not close the connection; received: ${Buffer.concat(chunks).toString()}`),
      );
    }, TIMEOUT_MS);
    socket.on('data', (chunk: Buffer) => chunks.push(chunk));
    // The server may reset the connection after rejecting a request. The data received before that still
    // counts.
    socket.on('error', () => {});
    socket.on('close', () => {
      clearTimeout(timer);
      resolve(parseResponses(Buffer.concat(chunks)));
    });
  });
}

/** Splits responses by `content-length`. Without that header, the remaining bytes are the body. */
function parseResponses(bytes: Buffer): RawHttpResponse[] {
  const responses: RawHttpResponse[] = [];
  for (let rest = bytes; rest.length > 0;) {
    const end = rest.indexOf('\r\n\r\n');
    const [statusLine = '', ...lines] = rest.subarray(0, end).toString().split('\r\n');
    const status = Number(/^HTTP\/1\.1 (\d{3})/.exec(statusLine)?.[1]);
    if (end < 0 || Number.isNaN(status)) throw new Error(`invalid response: ${rest.toString()}`);
    const headers = new Map(
      lines.map((line) => [
        line.slice(0, line.indexOf(':')).toLowerCase(),
        line.slice(line.indexOf(':') + 1).trim(),
      ]),
    );
    const length = Number(headers.get('content-length') ?? rest.length);
    responses.push({ status, headers, body: rest.subarray(end + 4, end + 4 + length).toString() });
    rest = rest.subarray(end + 4 + length);
  }
  return responses;
}
