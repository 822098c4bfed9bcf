import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { Clusters } from '#core/cluster/clusters.ts';
import { decideWatch } from '#core/domain/instances/instance-watch.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { remedyFor } from '#core/history/remedy.ts';
import type { Audit } from '#core/http/audit.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { ClusterParams, resolveCluster } from '#core/http/request/cluster.ts';
import { quoted } from '#core/http/request/query.ts';
import { ApiError } from '#core/wire/api.ts';
import { WatchRequest, WatchResponse } from '#core/wire/instance-watch.ts';
import type { WatchChoices } from './choices.ts';

/** Large enough for the most instances with the longest names. */
const BODY_LIMIT = 128 * 1024;

export type WatchRouteDeps = { clusters: Clusters; choices: WatchChoices; audit: Audit };

export function registerWatchRoute(app: FastifyInstance, { clusters, choices, audit }: WatchRouteDeps): void {
  app.put(
    '/api/clusters/:cluster/instance-watch',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['clusters'],
        summary: 'Watch or unwatch instances, or return them to their default',
        description:
          'Rollcall stores the choice, and the cluster is not changed. If one instance is unknown, nothing is stored. Browser requests must be same-origin; other clients must send the header X-Rollcall: 1.',
        params: ClusterParams,
        querystring: z.object({}),
        body: WatchRequest,
        response: { 200: WatchResponse, 400: ApiError, 404: ApiError, 503: ApiError },
      },
      bodyLimit: BODY_LIMIT,
    },
    async (request, reply) => {
      const resolved = resolveCluster(request, clusters);
      if (!resolved.ok) return reply.code(404).send(resolved.error);
      const cluster = resolved.value;
      const { instances: refs, watched } = WatchRequest.parse(request.body);
      const unknownIds = new Set(refs.map(instanceId));
      const instances = cluster.members.instances
        .lastKnown()
        .filter((instance) => unknownIds.delete(instanceId(instance)));
      const [unknownId] = unknownIds;
      if (unknownId !== undefined) {
        const message = `Rollcall knows no instance ${quoted(unknownId)} in ${cluster.key}.`;
        const remedy = `Its instances are at /api/clusters/${cluster.key}/instances.`;
        return reply.code(404).send(apiError('unknown-instance', message, remedy));
      }
      const viewer = viewerOf(request);
      const choice = watched === null ? null : { watched, by: viewer.name };
      const written = await choices.set(cluster, instances, choice);
      if (!written.ok) {
        const message = `The choice could not be saved: ${written.error.message}`;
        return reply.code(503).send(apiError('history-unavailable', message, remedyFor(written.error)));
      }
      const change = watched === null ? 'default' : watched ? 'watched' : 'not watched';
      for (const id of instances.map(instanceId))
        audit.add('instance-watch-changed', viewer, request.raw, `${id} of ${cluster.key}: ${change}`);
      const decisions = instances.map((instance) => ({
        project: instance.project,
        name: instance.name,
        ...decideWatch(instance, cluster.monitoring()?.watch),
      }));
      return reply.header('cache-control', 'no-store').send({ instances: decisions } satisfies WatchResponse);
    },
  );
}
