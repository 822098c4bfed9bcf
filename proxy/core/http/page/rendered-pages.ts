/**
 * Renders pages on the server with the web app's own code, so that they are readable before any script loads.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { FastifyRequest } from 'fastify';
import { listCookies } from '#core/auth/cookie.ts';
import { type Viewer, listVisibleClusters, toSessionViewer } from '#core/auth/viewer.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { appearanceCookieName } from '#core/domain/access/appearance-cookie.ts';
import { type Audience, audienceOf } from '#core/domain/access/audience.ts';
import { assessmentAtTime } from '#core/domain/briefing/assessment.ts';
import { clustersByAttention, leadingConcern, inOrderOfAttention } from '#core/domain/verdict/attention.ts';
import { summariesOf } from '#core/domain/verdict/cluster-summary.ts';
import { hasServerRows } from '#core/domain/verdict/server-rows.ts';
import type { ClusterResponse } from '#core/wire/api.ts';
import type { ClusterView } from '#core/wire/delta.ts';
import type { FirstPage, PageRenderer } from '#core/wire/first-page.ts';
import type { Installation } from '#core/wire/installation.ts';
import { parseAtParam } from '../request/at.ts';
import type { PageRendering } from './html-stream.ts';

/** Resolves to null if the URL is not server-rendered for this viewer, or if rendering fails. */
type Renderer<Result> = (request: FastifyRequest) => Promise<Result | null>;

/**
 * Matches the server-rendered pages: the cluster list, cluster overviews, member pages and wall dashboards.
 */
const RENDERED_PATHS = /^\/(?:clusters\/([^/]+)(?:\/members\/[^/]+)?|wall(?:\/([^/]+))?)?$/;

/** Identical requests share a response for this long, unless a cluster changes. */
const CACHE_TTL_MS = 1000;
/**
 * Limits server rendering to this fraction of the time, in bursts of up to `burstMs`. Requests over the limit
 * are rendered in the browser instead.
 */
const RENDER_BUDGET = { share: 0.25, burstMs: 2000 } as const;
const TIMEOUT_MS = 3000;

type CacheEntry<Result> = { views: readonly unknown[]; response: Promise<Result | null> };

type RendererDeps<Result> = {
  staticDir: string;
  root: string;
  timeZone: string;
  clusters: Clusters;
  installationOf(viewer: Viewer): Installation;
  now(): number;
  /** Builds the response, which identical requests share. */
  toResponse(rendering: PageRendering, request: FastifyRequest): Result;
};

export function createRenderer<Result>(deps: RendererDeps<Result>): Renderer<Result> {
  const { staticDir, root, clusters, now, toResponse } = deps;
  const file = join(staticDir, 'render.js');
  if (!existsSync(file)) return async () => null;
  const cache = new Map<string, CacheEntry<Result>>();
  const budget = createRenderBudget();
  /** The render bundle is large, so it is loaded on first use. */
  let bundle: Promise<PageRenderer> | undefined;

  const createResponse = async (request: FastifyRequest, viewer: Viewer): Promise<Result | null> => {
    const content = await firstPageOf(request, viewer, clusters, now());
    if (content === null || !budget.hasTimeLeft()) return null;
    const page: FirstPage = {
      ...content,
      installation: deps.installationOf(viewer),
      timeZone: deps.timeZone,
    };
    bundle ??= import(pathToFileURL(file).href);
    const { attributesOf, renderPage } = await bundle;
    const render = (): ReturnType<PageRendering['render']> =>
      nullOnFailure(
        request,
        budget.spend(() => renderPage(page, root)),
      );
    return toResponse({ page, attributes: attributesOf(page), render }, request);
  };

  return async (request) => {
    const { viewer, url } = request;
    if (viewer === null || request.method !== 'GET') return null;
    const views = listVisibleClusters(clusters, viewer.clusters).map((cluster) => cluster.view());
    const key = JSON.stringify([url, appearanceOf(request), toSessionViewer(viewer), viewer.clusters]);
    const cached = cache.get(key);
    if (cached !== undefined && isSame(cached.views, views)) return cached.response;
    const response = nullOnFailure(request, createResponse(request, viewer));
    const entry = { views, response };
    cache.set(key, entry);
    setTimeout(() => {
      if (cache.get(key) === entry) cache.delete(key);
    }, CACHE_TTL_MS).unref();
    return response;
  };
}

/** If a reverse proxy rewrites the Host header, the browser's port is that of the public URL. */
function appearanceOf({ headers, server }: FastifyRequest): string {
  // The header can include the default port of either scheme, which the browser omits.
  const origins = [`http://${headers.host}`, `https://${headers.host}`, server.publicOrigin];
  const [cookie] = origins.flatMap((origin) => {
    const url = URL.parse(origin ?? '');
    return url === null ? [] : listCookies(headers, `${appearanceCookieName(url.port)}=`);
  });
  return cookie?.value ?? '';
}

const isSame = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((view, index) => view === b[index]);

/** Resolves to null on an error or timeout. */
const nullOnFailure = <T>({ log }: FastifyRequest, work: Promise<T | null>): Promise<T | null> =>
  Promise.race([work, new Promise<null>((resolve) => setTimeout(resolve, TIMEOUT_MS, null).unref())]).catch(
    (error: unknown) => {
      log.error({ err: error }, 'server rendering failed; the browser will render the page');
      return null;
    },
  );

type RenderBudget = {
  hasTimeLeft(): boolean;
  spend<T>(work: () => Promise<T>): Promise<T>;
};

/**
 * Rate-limits rendering time with a token bucket, so that a client that requests many different pages cannot
 * starve the others.
 */
function createRenderBudget(): RenderBudget {
  let leftMs: number = RENDER_BUDGET.burstMs;
  let refilledAtMs = performance.now();
  let chargedUntilMs = 0;
  return {
    hasTimeLeft() {
      const nowMs = performance.now();
      leftMs = Math.min(RENDER_BUDGET.burstMs, leftMs + (nowMs - refilledAtMs) * RENDER_BUDGET.share);
      refilledAtMs = nowMs;
      return leftMs > 0;
    },
    async spend(work) {
      // Concurrent renders wait for each other, so overlapping time is charged only once.
      const startedAtMs = performance.now();
      try {
        return await work();
      } finally {
        const nowMs = performance.now();
        leftMs -= nowMs - Math.max(startedAtMs, chargedUntilMs);
        chargedUntilMs = nowMs;
      }
    },
  };
}

/**
 * Returns null if the viewer has no matching cluster or the URL is invalid. The browser then shows the error.
 */
async function firstPageOf(
  request: FastifyRequest,
  viewer: Viewer,
  clusters: Clusters,
  nowMs: number,
): Promise<Omit<FirstPage, 'installation'> | null> {
  const [path = '', query = ''] = request.url.split('?', 2);
  const [matched, pageKey, wallKey] = RENDERED_PATHS.exec(path) ?? [];
  const isWall = path.startsWith('/wall');
  const params = new URLSearchParams(query);
  if (matched === undefined) return null;
  const audience = audienceOf(viewer);
  const visible = listVisibleClusters(clusters, viewer.clusters);
  const list = { nowMs, clusters: summariesOf(visible, nowMs) };
  const page = {
    clusters: list,
    viewer: viewer.by === 'open' ? null : toSessionViewer(viewer),
    appearance: appearanceOf(request),
  };
  const requestedTime = parseAtParam(isWall ? undefined : (params.get('at') ?? undefined), nowMs);
  if (!requestedTime.ok) return null;
  const keyInPath = pageKey ?? wallKey;
  const [first, ...others] = clustersByAttention(list.clusters);
  const views = (): ClusterResponse[] =>
    requestedTime.value === null && hasServerRows(list.clusters)
      ? visible.map((each) => liveResponseOf(each.view(), audience))
      : [];
  // The home page lists the clusters if there are several, and otherwise shows the only cluster.
  if (keyInPath === undefined && !isWall && others.length > 0)
    return requestedTime.value === null ? { ...page, url: request.url, cluster: null, views: views() } : null;
  const key = keyInPath === undefined ? first?.key : decodeURIComponent(keyInPath);
  // The wall of a large site needs a cluster's details only for a problem, or for its rotation.
  const isMap = keyInPath === undefined && others.length > 0 && !params.has('rotate');
  const tiles = isMap ? views() : [];
  if (isMap && (tiles.length > 0 || leadingConcern(inOrderOfAttention(list.clusters)) === undefined))
    return { ...page, url: request.url, cluster: null, views: tiles };
  const cluster = visible.find((each) => each.key === key);
  if (cluster === undefined) return null;
  const url =
    path === '/' ? `/clusters/${encodeURIComponent(cluster.key)}${query && `?${query}`}` : request.url;
  if (requestedTime.value === null)
    return { ...page, url, cluster: liveResponseOf(cluster.view(), audience) };
  const historical = await cluster.history.view(requestedTime.value);
  if (!historical.ok) return null;
  const { view, moment } = historical.value;
  return { ...page, url, cluster: { ...view, ...assessmentAtTime(view.snapshot, moment), moment } };
}

const liveResponseOf = (view: ClusterView, audience: Audience): ClusterResponse => ({
  ...audience.view(view),
  ...audience.assessment(view.snapshot),
  moment: null,
});
