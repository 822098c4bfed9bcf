/** `/api/clusters/:cluster/instances`: all instances of a cluster, now or at an earlier time. */
import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { Clusters } from '../../cluster/clusters.ts';
import { ClusterParams, resolveCluster } from '../../http/request/cluster.ts';
import { jsonBody, sendWithEtag } from '../../http/request/conditional.ts';
import { AtQuery, sendLiveOrHistorical } from '../../http/request/live-or-historical.ts';
import { rejectUnknownParams } from '../../http/request/query.ts';
import { ApiError } from '../../wire/api.ts';
import { InstancesResponse } from '../../wire/detail.ts';
import { InstanceStates } from '../../wire/instance-states.ts';

export function registerInstances(
  app: FastifyInstance,
  { clusters, now }: { clusters: Clusters; now(): number },
): void {
  app.get(
    '/api/clusters/:cluster/instances',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['clusters'],
        summary: 'List the instances of a cluster, now or at an earlier time',
        description:
          'Sorted by project and name, without the `config` and `devices` fields. The `location` field is the member that hosts the instance.',
        params: ClusterParams,
        querystring: AtQuery,
        response: { 200: InstancesResponse, 304: z.null(), 400: ApiError, 404: ApiError, 503: ApiError },
      },
      preValidation: rejectUnknownParams(AtQuery),
    },
    (request, reply) =>
      sendLiveOrHistorical(
        request,
        reply,
        { clusters, now },
        {
          live: ({ members }) => members.allInstances(),
          past: ({ history }, atMs) => history.allInstances(atMs),
        },
      ),
  );

  app.get(
    '/api/clusters/:cluster/instance-states',
    {
      config: { access: 'display' },
      schema: {
        tags: ['clusters'],
        summary: 'List the name, member and current status of each instance',
        params: ClusterParams,
        response: { 200: InstanceStates, 304: z.null(), 404: ApiError },
      },
    },
    (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      // Parsing removes the fields that a display link may not read.
      const states = InstanceStates.parse(cluster.value.members.allInstances());
      return sendWithEtag(request, reply, jsonBody(states));
    },
  );
}
