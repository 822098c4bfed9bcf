/** Security headers for every response. They are precomputed because cached reads are a hot path. */

import { createHash } from 'node:crypto';
import type { FastifyInstance } from 'fastify';

const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "font-src 'self'",
  "img-src 'self'",
  "connect-src 'self'",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
  // Blocks DOM injection sinks, and prevents libraries from creating a Trusted Types policy that would allow
  // them.
  "require-trusted-types-for 'script'",
  "trusted-types 'none'",
].join('; ');

const hashesOf = (texts: readonly string[]): string =>
  texts.map((text) => ` 'sha256-${createHash('sha256').update(text).digest('base64')}'`).join('');

/** Returns a policy that also allows exactly these inline scripts and styles. */
export const policyWith = (scripts: readonly string[], styles: readonly string[]): string =>
  CONTENT_SECURITY_POLICY.replace("script-src 'self'", (sources) => sources + hashesOf(scripts)).replace(
    "style-src 'self'",
    (sources) => sources + hashesOf(styles),
  );

/**
 * Extends a policy to allow styles with this nonce. A hash cannot be used for styles that are generated after
 * the headers are sent.
 */
export const withNonce = (policy: string, nonce: string): string =>
  policy.replace("style-src 'self'", (sources) => `${sources} 'nonce-${nonce}'`);

export const SECURITY_HEADERS = {
  'content-security-policy': CONTENT_SECURITY_POLICY,
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'x-frame-options': 'DENY',
} as const;

/**
 * Browser features to disable. Only long-established names are listed, because Chromium warns about unknown
 * ones.
 */
const UNUSED = [
  'accelerometer',
  'autoplay',
  'camera',
  'clipboard-read',
  'display-capture',
  'encrypted-media',
  'geolocation',
  'gyroscope',
  'hid',
  'idle-detection',
  'local-fonts',
  'magnetometer',
  'microphone',
  'midi',
  'payment',
  'picture-in-picture',
  'publickey-credentials-get',
  'serial',
  'sync-xhr',
  'usb',
  'xr-spatial-tracking',
];
/**
 * Browser features that the app needs: to copy links, and to keep the wall dashboard full screen and awake.
 */
const USED = ['clipboard-write', 'fullscreen', 'screen-wake-lock'];

/**
 * Sent only with HTML documents. These headers have no effect on API responses and would only make them
 * larger.
 */
export const PAGE_HEADERS = {
  'permissions-policy': [...UNUSED.map((name) => `${name}=()`), ...USED.map((name) => `${name}=(self)`)].join(
    ', ',
  ),
} as const;

/** Makes browsers use only HTTPS for this host for one year (RFC 6797). */
const STRICT_TRANSPORT = `max-age=${365 * 86_400}`;

/** HSTS on localhost would affect every server on the user's machine, regardless of port. */
const isLocal = (hostname: string): boolean => /(?:^|\.)localhost\.?$/i.test(hostname);

/** `https` is true if Rollcall terminates TLS itself. Otherwise, HSTS is up to the reverse proxy. */
export function registerHeaders(app: FastifyInstance, { https } = { https: false }): void {
  app.addHook('onRequest', async (request, reply) => {
    void reply.headers(SECURITY_HEADERS);
    // Set HSTS on the raw response so that the SSE stream, which writes its own headers, includes it.
    if (https && !isLocal(request.hostname))
      reply.raw.setHeader('strict-transport-security', STRICT_TRANSPORT);
  });
}
