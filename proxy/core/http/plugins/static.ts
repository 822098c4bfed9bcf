/**
 * Serves the web app. Hashed assets are cached indefinitely, and the HTML is revalidated on every request.
 */

import { createHash, randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import fastifyStatic, { type SendOptions } from '@fastify/static';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { listVisibleClusters } from '#core/auth/viewer.ts';
import type { Viewer } from '#core/auth/viewer.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { summariesOf } from '#core/domain/verdict/cluster-summary.ts';
import type { Installation } from '#core/wire/installation.ts';
import { escapeHtml, fallbackHtml } from '../page/fallback-html.ts';
import { FALLBACK_PLACEHOLDER, streamPage, gzipped, replayable } from '../page/html-stream.ts';
import { createRenderer } from '../page/rendered-pages.ts';
import { acceptsGzip } from '../request/compress.ts';
import { apiError, isLxdPath, isPagePath, sendError } from './errors.ts';
import { PAGE_HEADERS, policyWith, withNonce } from './headers.ts';

/** Valid page paths. Any other path gets the app with status 404, and the app shows its not-found page. */
const PAGE_PATHS = [
  /^\/$/,
  /^\/clusters\/[^/]+(?:\/(?:instances|usage|activity|timeline|report|compare|resilience))?$/,
  /^\/clusters\/[^/]+\/maintenance(?:\/[^/]+)?$/,
  /^\/clusters\/[^/]+\/instances\/[^/]+\/[^/]+$/,
  /^\/(?:activity|timeline)$/,
  /^\/incidents(?:\/[^/]+)?$/,
  /^\/wall(?:\/[^/]+)?$/,
  /^\/help(?:\/wall)?$/,
  /^\/docs(?:\/[a-z-]+)?$/,
  /^\/enrol$/,
  /^\/settings(?:\/(?:clusters|access|tokens|storage|audit|about))?$/,
  /^\/login$/,
  /^\/clusters\/[^/]+\/members\/[^/]+(?:\/(?:usage|hardware|instances|storage|events|raw))?$/,
];

/** The pages that a display link can open. A login replaces its session. */
const DISPLAY_PATHS = /^\/(?:wall(?:\/[^/]+)?|login)$/;

/** Disables conditional and range requests, which would leave a 404 response without its body. */
const FULL_RESPONSE: SendOptions = { etag: false, lastModified: false, acceptRanges: false };

const indexPath = (staticDir: string): string => join(staticDir, 'index.html');

/**
 * Returns a build ID, or null if there is no build. Hashing index.html is enough, because it refers to the
 * assets by content hash.
 */
export function readBuildId(staticDir: string | null): string | null {
  if (staticDir === null || !existsSync(indexPath(staticDir))) return null;
  return createHash('sha256')
    .update(readFileSync(indexPath(staticDir)))
    .digest('hex')
    .slice(0, 16);
}

/** `root` is the base path of the public URL. */
export type StaticDeps = {
  staticDir: string | null;
  root: string;
  timeZone: string;
  clusters: Clusters;
  installationOf(viewer: Viewer): Installation;
  now(): number;
};

export async function registerStatic(
  app: FastifyInstance,
  { staticDir, root, timeZone, clusters, installationOf, now }: StaticDeps,
): Promise<void> {
  const built = staticDir !== null && existsSync(indexPath(staticDir));
  if (built) {
    // Mark the static route as public in a hook, because @fastify/static has no option for route config.
    app.addHook('onRoute', (route) => {
      if (route.url === '/*') route.config = { ...route.config, access: 'public' };
    });
    await app.register(fastifyStatic, {
      root: staticDir,
      index: false,
      preCompressed: true,
      // All files with a content hash in their name are in /assets.
      setHeaders: (reply, path) => {
        const hashed = path.includes(`${staticDir}/assets/`);
        reply.header('cache-control', hashed ? 'public, max-age=31536000, immutable' : 'no-cache');
      },
    });
    const file = readFileSync(indexPath(staticDir), 'utf8');
    const html = withBasePath(root, withDefaultZone(timeZone, file));
    const scripts = inlineContents(html, /<script(?: type="module")?>([^]*?)<\/script>/g);
    const styles = inlineContents(html, /<style>([^]*?)<\/style>/g);
    const policy = policyWith(scripts, styles);
    const render = createRenderer({
      staticDir,
      root,
      timeZone,
      clusters,
      installationOf,
      now,
      toResponse(rendering, request) {
        const nonce = randomBytes(16).toString('base64');
        const text = replayable(
          streamPage(html, rendering, { nonce, fallback: () => fallbackFor(request) ?? '' }),
        );
        const headers = {
          'content-type': 'text/html; charset=utf-8',
          'content-security-policy': withNonce(policy, nonce),
          // The response is specific to the viewer and the current time.
          'cache-control': 'no-store',
        };
        return { text, compressed: replayable(gzipped(text())), headers };
      },
    });
    const page = async (
      request: FastifyRequest,
      reply: FastifyReply,
      options: SendOptions = {},
    ): Promise<FastifyReply> => {
      void reply.headers(PAGE_HEADERS).header('cache-control', 'no-cache');
      if (request.viewer?.by === 'display' && !DISPLAY_PATHS.test(pathOf(request.url)))
        return reply.redirect(`${root}/wall`, 302);
      const rendered = reply.statusCode === 404 ? null : await render(request);
      if (rendered !== null) {
        void reply.headers(rendered.headers).header('vary', 'accept-encoding');
        return acceptsGzip(request)
          ? reply.header('content-encoding', 'gzip').send(Readable.from(rendered.compressed()))
          : reply.send(Readable.from(rendered.text()));
      }
      void reply.header('content-security-policy', policy);
      const fallback = html.includes(FALLBACK_PLACEHOLDER) ? fallbackFor(request) : null;
      if (fallback === null && html === file)
        return reply.sendFile('index.html', { cacheControl: false, ...options });
      return reply
        .type('text/html; charset=utf-8')
        .send(html.replace(FALLBACK_PLACEHOLDER, () => fallback ?? ''));
    };
    /**
     * Returns the plain HTML status summary, or null for an unauthenticated client or a request for history.
     */
    const fallbackFor = ({ viewer, url }: FastifyRequest): string | null => {
      if (viewer === null || /[?&]at=/.test(url)) return null;
      const visible = summariesOf(listVisibleClusters(clusters, viewer.clusters), now());
      const named = visible.filter(({ key }) => pathOf(url).split('/').includes(encodeURIComponent(key)));
      return fallbackHtml(named.length > 0 ? named : visible, now(), timeZone);
    };
    app.get('/', { config: { access: 'public' } }, page);
    app.setNotFoundHandler((request, reply) => {
      if (!isPagePath(request)) return notFound(request, reply);
      const path = pathOf(request.url);
      if (PAGE_PATHS.some((pattern) => pattern.test(path))) return page(request, reply);
      return page(request, reply.code(404), FULL_RESPONSE);
    });
    return;
  }
  app.setNotFoundHandler(notFound);
}

/** Adds the base path to the asset URLs, and sets data-root so that the app can add it to its requests. */
const withBasePath = (root: string, html: string): string =>
  root === ''
    ? html
    : html.replace('<html ', `<html data-root="${root}" `).replaceAll('"/assets/', `"${root}/assets/`);

/** The zone is part of the HTML, so that no page shows another one while it waits for a response. */
const withDefaultZone = (timeZone: string, html: string): string =>
  timeZone === 'UTC' ? html : html.replace('<html ', `<html data-default-zone="${escapeHtml(timeZone)}" `);

const inlineContents = (html: string, element: RegExp): string[] =>
  [...html.matchAll(element)].map(([, text = '']) => text);

const pathOf = (url: string): string => url.split('?', 1)[0] ?? '';

function notFound(request: FastifyRequest, reply: FastifyReply): FastifyReply {
  const error = isLxdPath(request.raw.url ?? '')
    ? apiError('not-found', 'not found')
    : apiError('not-found', 'There is no endpoint at this URL.', 'See /api/openapi.json.');
  return sendError(request, reply, 404, error);
}
