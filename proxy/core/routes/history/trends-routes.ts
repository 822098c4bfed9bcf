/** `/api/clusters/:cluster/trends` and `/load-trends`: usage over the last day. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { Cluster } from '#core/cluster/cluster.ts';
import {
  MAX_DETAILED_MEMBERS,
  TREND_RANGE_NAMES,
  type TrendRange,
  fittingRange,
} from '#core/domain/trend-ranges.ts';
import { loadTrendsOf, trendRange } from '#core/history/read/trends.ts';
import type { StoreFailure } from '#core/history/store.ts';
import { ClusterParams, resolveCluster } from '#core/http/request/cluster.ts';
import { jsonBody, sendWithEtag } from '#core/http/request/conditional.ts';
import { sendReadError } from '#core/http/request/list.ts';
import { AtQuery, sendLiveOrHistorical } from '#core/http/request/live-or-historical.ts';
import type { Result } from '#core/util/result.ts';
import { ApiError } from '#core/wire/api.ts';
import { LoadTrends, Trends } from '#core/wire/trends.ts';
import type { HistoryRoutesDeps } from './history-list.ts';

/**
 * The cost of a read grows with the members, and so does the time for which viewers share it. It expires within
 * its step because samples and capacities can arrive late, as after a start.
 */
const CACHE_MS_PER_MEMBER = 1000;

const TrendsQuery = z.extend(AtQuery, { range: z.optional(z.enum(TREND_RANGE_NAMES)) });

type TrendsResult = Promise<Result<Trends, StoreFailure>>;

export function registerTrends(app: FastifyInstance, { clusters, now }: HistoryRoutesDeps): void {
  const cache = new WeakMap<Cluster, { fromMs: number; expiresAtMs: number; result: TrendsResult }>();
  const currentTrends = (cluster: Cluster, nowMs: number, range: TrendRange): TrendsResult => {
    const { fromMs } = trendRange(nowMs, range);
    const cached = cache.get(cluster);
    if (cached?.fromMs === fromMs && nowMs < cached.expiresAtMs) return cached.result;
    const { members } = cluster.view().snapshot;
    const result = cluster.history.trends(members, nowMs, range).then((trends) => {
      if (!trends.ok) cache.delete(cluster);
      return trends;
    });
    cache.set(cluster, { fromMs, expiresAtMs: nowMs + members.length * CACHE_MS_PER_MEMBER, result });
    return result;
  };
  const trendsAt =
    (range: TrendRange) =>
    async (cluster: Cluster, atMs: number, nowMs: number): TrendsResult => {
      if (atMs === nowMs) return currentTrends(cluster, nowMs, range);
      const past = await cluster.history.view(atMs);
      return past.ok ? cluster.history.trends(past.value.view.snapshot.members, atMs, range) : past;
    };

  app.get(
    '/api/clusters/:cluster/load-trends',
    {
      config: { access: 'display', compress: true },
      schema: {
        tags: ['history'],
        summary: `Get the load of each member over up to 24 hours, for at most ${MAX_DETAILED_MEMBERS} members`,
        params: ClusterParams,
        response: { 200: LoadTrends, 304: z.null(), 404: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const { members, recording } = cluster.value.view().snapshot;
      const names = members.slice(0, MAX_DETAILED_MEMBERS).map(({ server_name }) => server_name);
      const { history } = cluster.value;
      const steps = await history.sampleSteps(trendRange(now(), fittingRange(recording.firstMs, now())));
      if (!steps.ok) return sendReadError(reply, steps.error);
      const rows = await history.samples({
        members: names,
        metrics: ['load1'],
        namedAtMs: now(),
        ...steps.value,
      });
      if (!rows.ok) return sendReadError(reply, rows.error);
      return sendWithEtag(request, reply, jsonBody(loadTrendsOf(steps.value, names, rows.value)));
    },
  );

  app.get(
    '/api/clusters/:cluster/trends',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['history'],
        summary: 'Get the load, memory, fullest pool and running instances of the cluster over 24 hours',
        querystring: TrendsQuery,
        response: { 200: Trends, 304: z.null(), 503: ApiError },
      },
    },
    (request, reply) =>
      sendLiveOrHistorical(
        request,
        reply,
        { clusters, now },
        { live: () => null, past: trendsAt(TrendsQuery.parse(request.query).range ?? '24h') },
      ),
  );
}
