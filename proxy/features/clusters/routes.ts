/** `/api/clusters`: a summary of every cluster and the full state of one, now or at an earlier time. */
import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { viewerOf } from '../../http/plugins/authorize.ts';
import { assess } from '../../domain/assess.ts';
import { assessMoment } from '../../domain/recording-gap.ts';
import { ApiError, ClusterAnswer, ClustersAnswer } from '../../wire/api.ts';
import type { ClusterView } from '../../wire/delta.ts';
import type { BlindSpot } from '../../wire/moment.ts';
import { cachingOf, historyUnavailable, momentAsked } from '../../http/request/at.ts';
import { jsonBody, matches, sendTagged } from '../../http/request/conditional.ts';
import { AtQuery } from '../../http/request/live-or-historical.ts';
import { knownOnly } from '../../http/request/query.ts';
import { clusterAsked, ClusterParams } from '../../http/request/cluster.ts';
import { summariesOf, summaryOf } from '../../domain/cluster-summary.ts';
import { clustersSeen } from '../../auth/viewer.ts';
import type { Clusters } from '../../cluster/clusters.ts';
import type { Cluster } from '../../cluster/cluster.ts';

export type ClusterRoutesDeps = {
  clusters: Clusters;
  /** Identifies this proxy process, so that ETags from another process never match. */
  run: string;
  now(): number;
};

type Made = { view: ClusterView; etag: string; body: Buffer };

export function registerClusters(app: FastifyInstance, { clusters, run, now }: ClusterRoutesDeps): void {
  /** Each response is serialized once per view and shared by all requests until the next poll. */
  const made = new Map<string, Made>();
  const answerFor = ({ key, view: viewNow }: Cluster): Made => {
    const view = viewNow();
    const held = made.get(key);
    if (held?.view === view) return held;
    const verdict = assess(view.snapshot, view.snapshot.observedAtMs);
    const answer: ClusterAnswer = { ...view, verdict, moment: null };
    const fresh = { view, etag: `"${run}-${view.seq}"`, body: Buffer.from(JSON.stringify(answer)) };
    made.set(key, fresh);
    return fresh;
  };

  app.get(
    '/api/clusters',
    {
      config: { access: 'display' },
      schema: {
        tags: ['clusters'],
        summary: 'List the clusters and their status, now or at an earlier time',
        description:
          "Clusters are in configuration order. Times are Unix timestamps in milliseconds from Rollcall's clock. If at is set, nowMs is that time.",
        querystring: AtQuery,
        response: { 200: ClustersAnswer, 304: z.null(), 400: ApiError, 503: ApiError },
      },
      preValidation: knownOnly(AtQuery),
    },
    async (request, reply) => {
      const seen = clustersSeen(clusters, viewerOf(request).clusters);
      const nowMs = now();
      const asked = momentAsked(AtQuery.parse(request.query).at, nowMs);
      if (!asked.ok) return reply.code(400).send(asked.error);
      if (asked.value === null) {
        const live: ClustersAnswer = { nowMs, clusters: summariesOf(seen, nowMs) };
        return reply.header('cache-control', 'no-store').send(live);
      }
      const atMs = asked.value;
      const answer: ClustersAnswer = { nowMs: atMs, clusters: [] };
      const blind: BlindSpot[] = [];
      const then = seen.map(async ({ past, labels }) => ({ found: await past.view(atMs), labels: labels() }));
      for (const { found, labels } of await Promise.all(then)) {
        if (!found.ok) return reply.code(503).send(historyUnavailable(found.error));
        const { view, moment } = found.value;
        const verdict = assessMoment(view.snapshot, moment);
        answer.clusters.push({ ...summaryOf(view.snapshot, atMs, verdict), labels });
        if (moment.blind !== null) blind.push(moment.blind);
      }
      return sendTagged(request, reply, jsonBody(answer, cachingOf(atMs, nowMs, blind)));
    },
  );

  app.get(
    '/api/clusters/:cluster',
    {
      config: { access: 'display' },
      schema: {
        tags: ['clusters'],
        summary:
          'Get the snapshot, status, and recent changes and events of a cluster, now or at an earlier time',
        params: ClusterParams,
        querystring: AtQuery,
        response: { 200: ClusterAnswer, 304: z.null(), 400: ApiError, 404: ApiError, 503: ApiError },
      },
      preValidation: knownOnly(AtQuery),
    },
    async (request, reply) => {
      const cluster = clusterAsked(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const nowMs = now();
      const asked = momentAsked(AtQuery.parse(request.query).at, nowMs);
      if (!asked.ok) return reply.code(400).send(asked.error);
      if (asked.value !== null) {
        const found = await cluster.value.past.view(asked.value);
        if (!found.ok) return reply.code(503).send(historyUnavailable(found.error));
        const { view: then, moment } = found.value;
        const answer: ClusterAnswer = { ...then, verdict: assessMoment(then.snapshot, moment), moment };
        const caching = cachingOf(asked.value, nowMs, moment.blind === null ? [] : [moment.blind]);
        return sendTagged(request, reply, jsonBody(answer, caching));
      }
      const { etag, body } = answerFor(cluster.value);
      void reply.header('etag', etag).header('cache-control', 'no-cache');
      if (matches(request.headers['if-none-match'], etag)) return reply.code(304).send();
      // Sending a buffer bypasses the serializer, which would validate the same response for every request.
      return reply.type('application/json; charset=utf-8').send(body);
    },
  );
}
