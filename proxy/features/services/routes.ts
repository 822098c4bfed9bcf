/** `/api/clusters/:cluster/services`: links to other clusters, placement groups, replicators and rebalancing. */
import type { FastifyInstance } from 'fastify';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Clusters } from '../../cluster/clusters.ts';
import { clusterAsked } from '../../http/request/cluster.ts';
import { ApiError } from '../../wire/api.ts';
import { Services } from '../../wire/services.ts';
import { readServices } from './read-services.ts';

/** A link's state is asked of the other cluster, so many viewers must not ask it each for themselves. */
const GOOD_FOR_MS = 30_000;

export function registerServices(
  app: FastifyInstance,
  { clusters, now }: { clusters: Clusters; now(): number },
): void {
  const read = new WeakMap<Cluster, { atMs: number; services: Promise<Services> }>();
  app.get(
    '/api/clusters/:cluster/services',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['clusters'],
        summary:
          'Links to other clusters, placement groups, replicators and rebalancing, where the server has them',
        description: 'As they are now: they are not recorded. Asked of the cluster at most each 30 s.',
        response: { 200: Services, 404: ApiError },
      },
    },
    async (request, reply) => {
      const cluster = clusterAsked(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const nowMs = now();
      const known = read.get(cluster.value);
      const isGood = known !== undefined && nowMs >= known.atMs && nowMs - known.atMs < GOOD_FOR_MS;
      const services = isGood ? known.services : readServices(cluster.value, nowMs);
      if (!isGood) read.set(cluster.value, { atMs: nowMs, services });
      return reply.header('cache-control', 'no-store').send(await services);
    },
  );
}
