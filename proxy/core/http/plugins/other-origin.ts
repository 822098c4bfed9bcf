/** Explains a refused Origin to the user and in the log. Its usual cause is a reverse proxy, not an attack. */

import type { FastifyInstance, FastifyRequest } from 'fastify';
import { MINUTE_MS } from '#core/domain/time.ts';
import { monotonicMs } from '#core/util/monotonic-clock.ts';

declare module 'fastify' {
  interface FastifyInstance {
    /** Logs why the request's origin was refused, and returns that message. */
    reportOtherOrigin(request: FastifyRequest): string;
  }
}

const MAX_VALUE_LENGTH = 100;
/** Anyone can cause a refusal without logging in, so the log gets few lines, and no repeats. */
const MAX_LINES_PER_MINUTE = 10;

export function registerOtherOriginReport(app: FastifyInstance): void {
  const loggedAtMs = new Map<string, number>();
  app.decorate('reportOtherOrigin', (request: FastifyRequest): string => {
    const message = explain(request);
    const nowMs = monotonicMs();
    for (const [each, atMs] of loggedAtMs) if (nowMs - atMs >= MINUTE_MS) loggedAtMs.delete(each);
    if (!loggedAtMs.has(message) && loggedAtMs.size < MAX_LINES_PER_MINUTE) {
      loggedAtMs.set(message, nowMs);
      request.log.warn(message);
    }
    return message;
  });
}

function explain({ headers: { origin, host }, secure, server: { publicOrigin } }: FastifyRequest): string {
  if (secure && /^(?:http|ws):/i.test(origin ?? '')) return explainPlainHttp(origin, publicOrigin);
  const hostText = `the Host header ${quote(host)}${secure ? ' over HTTPS' : ''}`;
  const mismatch =
    publicOrigin === null
      ? `does not match ${hostText}`
      : `matches neither ${hostText} nor publicUrl ${quote(publicOrigin)}`;
  return `The request's origin ${quote(origin)} ${mismatch}. Behind a reverse proxy, set publicUrl to the address that users open, or forward the Host header with its port.`;
}

/** Such an origin is refused whatever `publicUrl` and the Host header are. */
function explainPlainHttp(origin: string | undefined, publicOrigin: string | null): string {
  const fix = publicOrigin?.startsWith('https:')
    ? `Open ${quote(publicOrigin)} instead.`
    : 'Serve HTTPS in the reverse proxy, and set publicUrl to that address. To keep HTTP, run Rollcall on 127.0.0.1 without tls, and let the proxy forward the request as HTTP.';
  return `The page at ${quote(origin)} uses plain HTTP, but its request reached Rollcall as HTTPS, which accepts logins and changes only from HTTPS pages. ${fix}`;
}

/** The headers are untrusted input, so they are truncated and escaped. */
const quote = (value = ''): string =>
  JSON.stringify(value.length > MAX_VALUE_LENGTH ? `${value.slice(0, MAX_VALUE_LENGTH)}…` : value);
