/** The routes for a cluster's details: its thresholds, and what a new member must provide. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { ClusterParams, resolveCluster } from '#core/http/request/cluster.ts';
import { AtQuery, sendLiveOrHistorical } from '#core/http/request/live-or-historical.ts';
import { rejectUnknownParams } from '#core/http/request/query.ts';
import { fetchMemberConfig } from '#core/lxd/read/member-config.ts';
import { ok } from '#core/util/result.ts';
import { ApiError } from '#core/wire/api.ts';
import { ClusterThresholds, MemberConfigResponse } from '#core/wire/cluster-details.ts';
import type { PlacementSettings } from '#core/wire/placement.ts';
import { createResponseCache } from '../forward/cache.ts';

export type DetailRoutesDeps = { clusters: Clusters; now(): number };

type MemberConfigCache = ReturnType<typeof createResponseCache<MemberConfigResponse>>;

const NoQuery = z.object({});

const thresholdsOf = (settings: PlacementSettings | null, healing?: boolean): ClusterThresholds => ({
  offlineThresholdMs: settings?.offlineThresholdMs ?? null,
  healingThresholdMs: settings?.healingThresholdMs ?? null,
  configuredHealing: healing ?? null,
  failingSinceMs: settings?.failingSinceMs ?? null,
});

export function registerDetails(app: FastifyInstance, { clusters, now }: DetailRoutesDeps): void {
  const caches = new WeakMap<Cluster, MemberConfigCache>();
  /** All viewers share one request, and its result for a poll interval. */
  const memberConfigOf = (cluster: Cluster): Promise<MemberConfigResponse> => {
    const cache: MemberConfigCache =
      caches.get(cluster) ?? createResponseCache({ maxEntries: 1, maxBytes: Infinity }, () => 0, now);
    caches.set(cluster, cache);
    return cache.get(cluster.key, {
      async load() {
        const read = await fetchMemberConfig(cluster.get);
        if (read.ok) return { state: 'ok', observedAtMs: now(), ...read.value };
        return { state: read.error.kind === 'forbidden' ? 'refused' : 'failed', failure: read.error };
      },
      ttlMsOf: () => cluster.view().snapshot.rollCallIntervalMs,
    });
  };

  app.get(
    '/api/clusters/:cluster/member-config',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['clusters'],
        summary: 'List the keys that a new member must provide, from GET /1.0/cluster',
        description: 'They are read on demand and have no history. Results are cached for one poll interval.',
        params: ClusterParams,
        response: { 200: MemberConfigResponse, 400: ApiError, 404: ApiError },
      },
      preValidation: rejectUnknownParams(NoQuery),
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      return reply.header('cache-control', 'no-store').send(await memberConfigOf(cluster.value));
    },
  );

  app.get(
    '/api/clusters/:cluster/thresholds',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['clusters'],
        summary: "Get the server's offline and healing thresholds, now or at an earlier time",
        params: ClusterParams,
        querystring: AtQuery,
        response: { 200: ClusterThresholds, 304: z.null(), 400: ApiError, 404: ApiError, 503: ApiError },
      },
      preValidation: rejectUnknownParams(AtQuery),
    },
    (request, reply) =>
      sendLiveOrHistorical<ClusterThresholds>(
        request,
        reply,
        { clusters, now },
        {
          live: (cluster) => thresholdsOf(cluster.members.placementSettings(), cluster.monitoring()?.healing),
          async past({ history }, atMs) {
            const recorded = await history.placement(atMs);
            if (!recorded.ok) return recorded;
            const { settings } = recorded.value;
            return ok(thresholdsOf(settings, settings?.configuredHealing));
          },
        },
      ),
  );
}
