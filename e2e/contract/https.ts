import { Agent, request } from 'undici';
import type { Identity } from '../clusters/cluster.ts';

export type HttpsResponse = {
  status: number;
  headers: Record<string, string | string[] | undefined>;
  /** The parsed JSON body, or the raw text if it is not JSON. */
  body: unknown;
  /** From sending the request to the end of the body. */
  tookMs: number;
};

export type HttpsRequestOptions = {
  method?: 'GET' | 'HEAD' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  json?: unknown;
  headers?: Record<string, string>;
  /** Rejects with a TimeoutError after this time. The default only catches hangs. */
  deadlineMs?: number;
};

/** Plain HTTPS requests to one member, with or without a client certificate. */
export type Client = {
  readonly endpoint: string;
  readonly agent: Agent;
  ask(path: string, options?: HttpsRequestOptions): Promise<HttpsResponse>;
  close(): Promise<void>;
};

const HANGS_MS = 120_000;

/** Skips server certificate verification, because separate checks cover the certificate. */
export function connectTo(endpoint: string, identity?: Identity): Client {
  const agent = new Agent({
    allowH2: false,
    connect: {
      rejectUnauthorized: false,
      timeout: HANGS_MS,
      // A resumed TLS session would not expose the certificate.
      maxCachedSessions: 0,
      ...(identity && { cert: identity.certPem, key: identity.keyPem }),
    },
  });
  return {
    endpoint,
    agent,
    async ask(path, { method = 'GET', json, headers = {}, deadlineMs = HANGS_MS } = {}) {
      const startedAtMs = Date.now();
      const response = await request(new URL(path, endpoint), {
        method,
        headers,
        dispatcher: agent,
        signal: AbortSignal.timeout(deadlineMs),
        ...(json !== undefined && { body: JSON.stringify(json) }),
      });
      const text = await response.body.text();
      return {
        status: response.statusCode,
        headers: response.headers,
        body: parsed(text),
        tookMs: Date.now() - startedAtMs,
      };
    },
    close: () => agent.destroy(),
  };
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
