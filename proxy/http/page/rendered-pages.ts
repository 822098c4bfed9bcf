/** Has the page's own code render what a viewer is to see first: the board as it is now, which needs no script to be read. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { FastifyRequest } from 'fastify';
import type { Clusters } from '../../cluster/clusters.ts';
import { summariesOf, worstFirst } from '../../domain/cluster-summary.ts';
import type { FirstPage, PageRenderer } from '../../wire/first-page.ts';
import type { FirstRendering } from './html-stream.ts';
import { momentAsked } from '../request/at.ts';
import { type Viewer, clustersSeen, shown } from '../../auth/viewer.ts';

/** Null: there is nothing to be rendered for this viewer at this address, or it can't be done. */
type Renderer<Answer> = (request: FastifyRequest) => Promise<Answer | null>;

/** Pages of a cluster, of all clusters, and walls. */
const RENDERED = /^\/(?:clusters\/([^/]+)(?:\/members\/[^/]+)?|wall(?:\/([^/]+))?)?$/;
/** Where the page keeps how a viewer wants it shown. */
const APPEARANCE = /(?:^|; ?)rollcall-appearance=([^;]*)/;

/** Whoever asks for the same within this time, ms, is given the same, unless something has changed. */
const SAME_FOR_MS = 1000;
/** The share of all time that may go into rendering, and how much of it at once, ms: whoever asks for more has to do without. */
const MOST = { share: 0.25, atOnceMs: 2000 } as const;
/** Whoever waits is not kept for longer, ms. */
const WITHIN_MS = 3000;

type Kept<Answer> = { views: readonly unknown[]; answer: Promise<Answer | null> };

type RendererDeps<Answer> = {
  staticDir: string;
  root: string;
  clusters: Clusters;
  now(): number;
  /** What is sent of it, to everybody who asks for the same. */
  toAnswer(rendering: FirstRendering, request: FastifyRequest): Answer;
};

export function createRenderer<Answer>(deps: RendererDeps<Answer>): Renderer<Answer> {
  const { staticDir, root, clusters, now, toAnswer } = deps;
  const file = join(staticDir, 'render.js');
  if (!existsSync(file)) return async () => null;
  const kept = new Map<string, Kept<Answer>>();
  const allowance = createAllowance();
  /** What renders is large, and is loaded when the first page is asked for. */
  let loaded: Promise<PageRenderer> | undefined;

  const begin = async (request: FastifyRequest, viewer: Viewer): Promise<Answer | null> => {
    const page = await firstPageOf(request, viewer, clusters, now());
    if (page === null || !allowance.isLeft()) return null;
    loaded ??= import(pathToFileURL(file).href);
    const { attributesOf, renderPage } = await loaded;
    const render = (): ReturnType<FirstRendering['render']> =>
      orNothing(
        request,
        allowance.spend(() => renderPage(page, root)),
      );
    return toAnswer({ page, attributes: attributesOf(page), render }, request);
  };

  return async (request) => {
    const { viewer, url } = request;
    if (viewer === null || request.method !== 'GET') return null;
    const views = clustersSeen(clusters, viewer.clusters).map((cluster) => cluster.view());
    const key = JSON.stringify([url, appearanceOf(request), shown(viewer), viewer.clusters]);
    const before = kept.get(key);
    if (before !== undefined && isSame(before.views, views)) return before.answer;
    const answer = orNothing(request, begin(request, viewer));
    const made = { views, answer };
    kept.set(key, made);
    setTimeout(() => {
      if (kept.get(key) === made) kept.delete(key);
    }, SAME_FOR_MS).unref();
    return answer;
  };
}

const appearanceOf = ({ headers }: FastifyRequest): string =>
  APPEARANCE.exec(headers.cookie ?? '')?.[1] ?? '';

const isSame = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((view, index) => view === b[index]);

/** Null: it fails, or takes too long. */
const orNothing = <T>({ log }: FastifyRequest, work: Promise<T | null>): Promise<T | null> =>
  Promise.race([work, new Promise<null>((resolve) => setTimeout(resolve, WITHIN_MS, null).unref())]).catch(
    (error: unknown) => {
      log.error({ err: error }, 'a page could not be rendered: it comes without what it shows');
      return null;
    },
  );

type Allowance = {
  /** Whether more may be done now. */
  isLeft(): boolean;
  spend<T>(work: () => Promise<T>): Promise<T>;
};

/** Keeps whoever asks for many different pages from taking the others' time. */
function createAllowance(): Allowance {
  let leftMs: number = MOST.atOnceMs;
  let countedAtMs = performance.now();
  return {
    isLeft() {
      const nowMs = performance.now();
      leftMs = Math.min(MOST.atOnceMs, leftMs + (nowMs - countedAtMs) * MOST.share);
      countedAtMs = nowMs;
      return leftMs > 0;
    },
    async spend(work) {
      const beganAtMs = performance.now();
      try {
        return await work();
      } finally {
        leftMs -= performance.now() - beganAtMs;
      }
    },
  };
}

/** Null: there is nothing to be seen, or the browser alone can tell what is wrong with the address. */
async function firstPageOf(
  request: FastifyRequest,
  viewer: Viewer,
  clusters: Clusters,
  nowMs: number,
): Promise<FirstPage | null> {
  const [path = '', query = ''] = request.url.split('?', 2);
  const [matched, ofPage, ofWall] = RENDERED.exec(path) ?? [];
  const isWall = path.startsWith('/wall');
  const params = new URLSearchParams(query);
  // Older addresses have the appearance, which the page takes out of them.
  if (matched === undefined || (!isWall && (params.has('zone') || params.has('theme')))) return null;
  const seen = clustersSeen(clusters, viewer.clusters);
  const list = { nowMs, clusters: summariesOf(seen, nowMs) };
  const page = {
    clusters: list,
    viewer: viewer.by === 'open' ? null : shown(viewer),
    appearance: appearanceOf(request),
  };
  const asked = momentAsked(isWall ? undefined : (params.get('at') ?? undefined), nowMs);
  if (!asked.ok || (asked.value !== null && viewer.by === 'display')) return null;
  const named = ofPage ?? ofWall;
  const [worst, ...others] = list.clusters.toSorted(worstFirst);
  // Several clusters as they are now are the list that there is already; with one, the list is that cluster.
  if (named === undefined && !isWall && others.length > 0)
    return asked.value === null ? { ...page, url: request.url, cluster: null } : null;
  const key = named === undefined ? worst?.key : decodeURIComponent(named);
  const cluster = seen.find((each) => each.key === key);
  if (cluster === undefined) return null;
  const url =
    path === '/' ? `/clusters/${encodeURIComponent(cluster.key)}${query && `?${query}`}` : request.url;
  if (asked.value === null) return { ...page, url, cluster: cluster.view() };
  const then = await cluster.past.view(asked.value);
  return then.ok ? { ...page, url, cluster: { ...then.value.view, moment: then.value.moment } } : null;
}
