/** `/api/clusters/:cluster/services`: links to other clusters, placement groups, replicators and rebalancing. */

import type { FastifyInstance } from 'fastify';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { resolveCluster } from '#core/http/request/cluster.ts';
import { ApiError } from '#core/wire/api.ts';
import { Services } from '#core/wire/services.ts';
import { readServices } from './read-services.ts';

/** Reading a link's state sends a request to the linked cluster, so all viewers share a cached result. */
const CACHE_TTL_MS = 30_000;

export function registerServices(
  app: FastifyInstance,
  { clusters, now }: { clusters: Clusters; now(): number },
): void {
  const cache = new WeakMap<Cluster, { atMs: number; services: Promise<Services> }>();
  app.get(
    '/api/clusters/:cluster/services',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['clusters'],
        summary: 'Get cluster links, placement groups, replicators and rebalancing settings, where supported',
        description: 'Returns the current state; there is no history. Results are cached for 30 s.',
        response: { 200: Services, 404: ApiError },
      },
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const nowMs = now();
      const cached = cache.get(cluster.value);
      const isCacheValid = cached !== undefined && nowMs >= cached.atMs && nowMs - cached.atMs < CACHE_TTL_MS;
      const services = isCacheValid ? cached.services : readServices(cluster.value, nowMs);
      if (!isCacheValid) cache.set(cluster.value, { atMs: nowMs, services });
      return reply.header('cache-control', 'no-store').send(await services);
    },
  );
}
