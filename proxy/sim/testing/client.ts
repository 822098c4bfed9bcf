import type { IncomingHttpHeaders } from 'node:http';
import https from 'node:https';
import type { PemPair } from '../sim.ts';

export type Reply = { status: number; headers: IncomingHttpHeaders; text: string; json: unknown };

/** Only a guard against hanging requests. */
const TIMEOUT_MS = 60_000;

type RequestOptions = {
  client?: PemPair | undefined;
  method?: string;
  /** Sent verbatim instead of the URL's normalized path. */
  path?: string;
  body?: unknown;
  headers?: Record<string, string>;
  agent?: https.Agent;
  timeoutMs?: number;
};

/**
 * Sends a request to a member, on a new connection unless `agent` is set. Rejects with `ETIMEDOUT` on
 * timeout, or with the system error. `json` is undefined if the body is not JSON.
 */
export function sendRequest(
  url: string,
  { client, method = 'GET', path, body, headers = {}, agent, timeoutMs = TIMEOUT_MS }: RequestOptions = {},
): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const request = https.request(
      url,
      {
        method,
        headers,
        agent: agent ?? false,
        rejectUnauthorized: false,
        ...(path === undefined ? {} : { path }),
        ...(client ? { cert: client.certPem, key: client.keyPem } : {}),
      },
      (response) => {
        const chunks: Buffer[] = [];
        response.on('data', (chunk: Buffer) => chunks.push(chunk));
        response.on('error', reject);
        response.on('end', () => {
          clearTimeout(timer);
          const text = Buffer.concat(chunks).toString();
          resolve({ status: response.statusCode ?? 0, headers: response.headers, text, json: parsed(text) });
        });
      },
    );
    const timer = setTimeout(() => {
      request.destroy(Object.assign(new Error('no answer in time'), { code: 'ETIMEDOUT' }));
    }, timeoutMs);
    request.on('error', (error) => {
      clearTimeout(timer);
      reject(error);
    });
    request.end(body === undefined ? undefined : JSON.stringify(body));
  });
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export const error = (code: number, text: string) => ({
  type: 'error',
  status: '',
  status_code: 0,
  operation: '',
  error_code: code,
  error: text,
  metadata: null,
});
export const success = (metadata: unknown) => ({
  type: 'sync',
  status: 'Success',
  status_code: 200,
  operation: '',
  error_code: 0,
  error: '',
  metadata,
});
