import type { CustomFetch } from 'openid-client';
import { Unreachable } from './errors.ts';

/** The response size limit. Provider responses, such as key sets and claims, are normally a few kilobytes. */
const MAX_BYTES = 1024 * 1024;

/**
 * Creates a `fetch` with a response size limit and one deadline for all its requests. It throws only
 * `Unreachable` errors.
 */
export function createLimitedFetch(deadline: AbortSignal): CustomFetch {
  return async (url, { body, method, headers, redirect }) => {
    try {
      const response = await fetch(url, {
        method,
        headers,
        redirect,
        signal: deadline,
        ...(body !== undefined && body !== null && { body }),
      });
      const text = await readText(response);
      const hasBody = ![204, 205, 304].includes(response.status);
      return new Response(hasBody ? text : null, { status: response.status, headers: response.headers });
    } catch (error) {
      throw error instanceof Unreachable ? error : new Unreachable(reasonOf(error));
    }
  };
}

async function readText(response: Response): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for await (const part of response.body ?? []) {
    parts.push(part);
    bytes += part.length;
    if (bytes > MAX_BYTES) throw new Unreachable('the response is too large');
  }
  return Buffer.concat(parts);
}

/**
 * Describes a fetch error, preferably by its system or TLS code, such as `ECONNREFUSED` or
 * `SELF_SIGNED_CERT_IN_CHAIN`.
 */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return 'unknown';
  if (error.name === 'TimeoutError') return 'the request timed out';
  const { cause } = error;
  return cause instanceof Error && 'code' in cause ? String(cause.code) : error.name;
}
