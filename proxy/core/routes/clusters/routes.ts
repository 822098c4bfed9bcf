/** `/api/clusters`: a summary of every cluster and the full state of one, now or at an earlier time. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { listVisibleClusters } from '#core/auth/viewer.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { type Audience, audienceOf } from '#core/domain/access/audience.ts';
import { assessmentAtTime } from '#core/domain/briefing/assessment.ts';
import { summariesOf, summaryOf } from '#core/domain/verdict/cluster-summary.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { cacheControlFor, historyUnavailable, parseAtParam } from '#core/http/request/at.ts';
import { resolveCluster, ClusterParams } from '#core/http/request/cluster.ts';
import { jsonBody, matchesEtag, sendWithEtag } from '#core/http/request/conditional.ts';
import { AtQuery } from '#core/http/request/live-or-historical.ts';
import { rejectUnknownParams } from '#core/http/request/query.ts';
import { ApiError, ClusterResponse, ClustersResponse } from '#core/wire/api.ts';
import type { ClusterView } from '#core/wire/delta.ts';
import type { DataGap } from '#core/wire/history-point.ts';

export type ClusterRoutesDeps = {
  clusters: Clusters;
  /** Identifies this proxy process, so that ETags from another process never match. */
  run: string;
  now(): number;
};

type CachedResponse = { view: ClusterView; etag: string; body: Buffer };

export function registerClusters(app: FastifyInstance, { clusters, run, now }: ClusterRoutesDeps): void {
  /** Caches the serialized response of each cluster, so that all requests share it until the next poll. */
  const cache = new Map<string, CachedResponse>();
  const responseFor = ({ key, view: viewNow }: Cluster, audience: Audience): CachedResponse => {
    const view = viewNow();
    const cacheKey = `${audience.name}/${key}`;
    const cached = cache.get(cacheKey);
    if (cached?.view === view) return cached;
    const response: ClusterResponse = {
      ...audience.view(view),
      ...audience.assessment(view.snapshot),
      moment: null,
    };
    const etag = `"${run}-${view.seq}${audience.name === 'user' ? '' : '-display'}"`;
    const fresh = { view, etag, body: Buffer.from(JSON.stringify(response)) };
    cache.set(cacheKey, fresh);
    return fresh;
  };

  app.get(
    '/api/clusters',
    {
      config: { access: 'display', compress: true },
      schema: {
        tags: ['clusters'],
        summary: 'List the clusters and their status, now or at an earlier time',
        description:
          "Clusters are in configuration order. Times are Unix timestamps in milliseconds from Rollcall's clock. If the `at` parameter is set, the `nowMs` field contains that time.",
        querystring: AtQuery,
        response: { 200: ClustersResponse, 304: z.null(), 400: ApiError, 503: ApiError },
      },
      preValidation: rejectUnknownParams(AtQuery),
    },
    async (request, reply) => {
      const visible = listVisibleClusters(clusters, viewerOf(request).clusters);
      const nowMs = now();
      const requestedTime = parseAtParam(AtQuery.parse(request.query).at, nowMs);
      if (!requestedTime.ok) return reply.code(400).send(requestedTime.error);
      if (requestedTime.value === null) {
        const live: ClustersResponse = { nowMs, clusters: summariesOf(visible, nowMs) };
        return reply.header('cache-control', 'no-store').send(live);
      }
      const atMs = requestedTime.value;
      const response: ClustersResponse = { nowMs: atMs, clusters: [] };
      const gaps: DataGap[] = [];
      const historical = visible.map(async ({ history, labels }) => ({
        found: await history.view(atMs),
        labels: labels(),
      }));
      for (const { found: result, labels } of await Promise.all(historical)) {
        if (!result.ok) return reply.code(503).send(historyUnavailable(result.error));
        const { view, moment } = result.value;
        const past = assessmentAtTime(view.snapshot, moment);
        const beforeHistory = moment.state === 'before' && { firstRecordMs: moment.firstMs };
        response.clusters.push({ ...summaryOf(view.snapshot, atMs, past), ...beforeHistory, labels });
        if (moment.blind !== null) gaps.push(moment.blind);
      }
      return sendWithEtag(request, reply, jsonBody(response, cacheControlFor(atMs, nowMs, gaps)));
    },
  );

  app.get(
    '/api/clusters/:cluster',
    {
      config: { access: 'display', compress: true },
      schema: {
        tags: ['clusters'],
        summary:
          'Get the snapshot, status, and recent changes and events of a cluster, now or at an earlier time',
        params: ClusterParams,
        querystring: AtQuery,
        response: { 200: ClusterResponse, 304: z.null(), 400: ApiError, 404: ApiError, 503: ApiError },
      },
      preValidation: rejectUnknownParams(AtQuery),
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const nowMs = now();
      const requestedTime = parseAtParam(AtQuery.parse(request.query).at, nowMs);
      if (!requestedTime.ok) return reply.code(400).send(requestedTime.error);
      if (requestedTime.value !== null) {
        const result = await cluster.value.history.view(requestedTime.value);
        if (!result.ok) return reply.code(503).send(historyUnavailable(result.error));
        const { view: historical, moment } = result.value;
        const response: ClusterResponse = {
          ...historical,
          ...assessmentAtTime(historical.snapshot, moment),
          moment,
        };
        const caching = cacheControlFor(
          requestedTime.value,
          nowMs,
          moment.blind === null ? [] : [moment.blind],
        );
        return sendWithEtag(request, reply, jsonBody(response, caching));
      }
      const { etag, body } = responseFor(cluster.value, audienceOf(viewerOf(request)));
      void reply.header('etag', etag).header('cache-control', 'no-cache');
      if (matchesEtag(request.headers['if-none-match'], etag)) return reply.code(304).send();
      // Sending a buffer bypasses the serializer, which would validate the same response for every request.
      return reply.type('application/json; charset=utf-8').send(body);
    },
  );
}
