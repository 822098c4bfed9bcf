/** The single-page app: hashed assets for ever, the page itself asked for anew each time. */
import { createHash, randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import fastifyStatic, { type SendOptions } from '@fastify/static';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { Clusters } from '../../cluster/clusters.ts';
import { summariesOf } from '../../domain/cluster-summary.ts';
import { firstWords } from '../page/fallback-html.ts';
import { clustersSeen } from '../../auth/viewer.ts';
import { apiError, isLxdPath, isPagePath, refuse } from './errors.ts';
import { FIRST_WORDS, firstAnswer, gzipped, replayed } from '../page/html-stream.ts';
import { createRenderer } from '../page/rendered-pages.ts';
import { PAGE_HEADERS, policyWith, withNonce } from './headers.ts';

/** Paths of pages that exist for some cluster; any other gets the app, too, which says so, with 404. */
const PAGES = [
  /^\/$/,
  /^\/clusters\/[^/]+(?:\/(?:instances|timeline|compare))?$/,
  /^\/timeline$/,
  /^\/wall(?:\/[^/]+)?$/,
  /^\/help(?:\/wall)?$/,
  /^\/enrol$/,
  /^\/settings(?:\/audit)?$/,
  /^\/login$/,
  /^\/clusters\/[^/]+\/members\/[^/]+(?:\/(?:hardware|instances|storage|events|raw))?$/,
];

/** A 404 can't say that nothing was modified, or that it is a part: the page would be empty. */
const WHOLE: SendOptions = { etag: false, lastModified: false, acceptRanges: false };

const pageIn = (staticDir: string): string => join(staticDir, 'index.html');

/** Names the build in `staticDir` by its page, which names every other file by its content; null: nothing is built. */
export function buildOf(staticDir: string | null): string | null {
  if (staticDir === null || !existsSync(pageIn(staticDir))) return null;
  return createHash('sha256')
    .update(readFileSync(pageIn(staticDir)))
    .digest('hex')
    .slice(0, 16);
}

/** `root`: the path of their host below which browsers find us. */
export type StaticDeps = { staticDir: string | null; root: string; clusters: Clusters; now(): number };

export async function registerStatic(
  app: FastifyInstance,
  { staticDir, root, clusters, now }: StaticDeps,
): Promise<void> {
  const built = staticDir !== null && existsSync(pageIn(staticDir));
  if (built) {
    // The plugin takes no configuration for the one route that it makes.
    app.addHook('onRoute', (route) => {
      if (route.url === '/*') route.config = { ...route.config, access: 'public' };
    });
    await app.register(fastifyStatic, {
      root: staticDir,
      index: false,
      preCompressed: true,
      // Every file that the build names by its content's hash lies under /assets.
      setHeaders: (reply, path) => {
        const hashed = path.includes(`${staticDir}/assets/`);
        reply.header('cache-control', hashed ? 'public, max-age=31536000, immutable' : 'no-cache');
      },
    });
    const html = htmlBelow(root, readFileSync(pageIn(staticDir), 'utf8'));
    const scripts = textsIn(html, /<script(?: type="module")?>([^]*?)<\/script>/g);
    const styles = textsIn(html, /<style>([^]*?)<\/style>/g);
    const policy = policyWith(scripts, styles);
    const render = createRenderer({
      staticDir,
      root,
      clusters,
      now,
      toAnswer(rendering, request) {
        const nonce = randomBytes(16).toString('base64');
        const text = replayed(firstAnswer(html, rendering, { nonce, words: () => wordsFor(request) ?? '' }));
        const headers = {
          'content-type': 'text/html; charset=utf-8',
          'content-security-policy': withNonce(policy, nonce),
          // It is for this viewer, and of this moment.
          'cache-control': 'no-store',
        };
        return { text, compressed: replayed(gzipped(text())), headers };
      },
    });
    const page = async (
      request: FastifyRequest,
      reply: FastifyReply,
      options: SendOptions = {},
    ): Promise<FastifyReply> => {
      void reply.headers(PAGE_HEADERS).header('cache-control', 'no-cache');
      const rendered = reply.statusCode === 404 ? null : await render(request);
      if (rendered !== null) {
        void reply.headers(rendered.headers).header('vary', 'accept-encoding');
        return TAKES_GZIP.test(request.headers['accept-encoding'] ?? '')
          ? reply.header('content-encoding', 'gzip').send(Readable.from(rendered.compressed()))
          : reply.send(Readable.from(rendered.text()));
      }
      void reply.header('content-security-policy', policy);
      const words = html.includes(FIRST_WORDS) ? wordsFor(request) : null;
      if (words === null && root === '')
        return reply.sendFile('index.html', { cacheControl: false, ...options });
      return reply.type('text/html; charset=utf-8').send(html.replace(FIRST_WORDS, () => words ?? ''));
    };
    /** Null: whoever asks may see nothing, or asks for what was. */
    const wordsFor = ({ viewer, url }: FastifyRequest): string | null => {
      if (viewer === null || /[?&]at=/.test(url)) return null;
      const seen = summariesOf(clustersSeen(clusters, viewer.clusters), now());
      const named = seen.filter(({ key }) => pathOf(url).split('/').includes(encodeURIComponent(key)));
      return firstWords(named.length > 0 ? named : seen, now());
    };
    app.get('/', { config: { access: 'public' } }, page);
    app.setNotFoundHandler((request, reply) => {
      if (!isPagePath(request)) return notFound(request, reply);
      const path = pathOf(request.url);
      if (PAGES.some((known) => known.test(path))) return page(request, reply);
      return page(request, reply.code(404), WHOLE);
    });
    return;
  }
  app.setNotFoundHandler(notFound);
}

/** The page with its files, and what it asks for, below a path. The build has them at the beginning of the host. */
const htmlBelow = (root: string, html: string): string =>
  root === ''
    ? html
    : html.replace('<html ', `<html data-root="${root}" `).replaceAll('"/assets/', `"${root}/assets/`);

const textsIn = (html: string, element: RegExp): string[] =>
  [...html.matchAll(element)].map(([, text = '']) => text);

const TAKES_GZIP = /\bgzip\b(?!;q=0)/;

const pathOf = (url: string): string => url.split('?', 1)[0] ?? '';

function notFound(request: FastifyRequest, reply: FastifyReply): FastifyReply {
  const error = isLxdPath(request.raw.url ?? '')
    ? apiError('not-found', 'not found')
    : apiError('not-found', 'There is nothing at this address.', 'See /api/openapi.json.');
  return refuse(request, reply, 404, error);
}
