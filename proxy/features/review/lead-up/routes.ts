/** `/api/clusters/:cluster/lead-up`: the metrics of an incident's subjects. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { resolveCluster } from '#core/http/request/cluster.ts';
import { ApiError } from '#core/wire/api.ts';
import { LeadUpRange, LeadUpResponse } from '#core/wire/lead-up.ts';
import { type ExportRoutesDeps, resolveIncident } from '../routes.ts';
import { readLeadUp } from './charts.ts';

const LeadUpQuery = z.object({ incident: z.string(), range: z.optional(LeadUpRange) });

export function registerLeadUp(app: FastifyInstance, deps: ExportRoutesDeps): void {
  app.get(
    '/api/clusters/:cluster/lead-up',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['history'],
        summary: "Get the metrics of an incident's subjects before and during it",
        description:
          'The `range` parameter is the time before the incident: `hour`, `day` or `fit` (the default), which is 10 to 60 minutes.',
        querystring: LeadUpQuery,
        response: { 200: LeadUpResponse, 400: ApiError, 404: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const { incident: id, range = 'fit' } = LeadUpQuery.parse(request.query);
      const cluster = resolveCluster(request, deps.clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const incident = await resolveIncident(request, cluster.value, id, deps);
      if (!incident.ok) return reply.code(incident.error.status).send(incident.error.body);
      const leadUp = await readLeadUp(cluster.value, deps.store, incident.value, range, deps.now());
      return reply.header('cache-control', 'no-store').send(leadUp);
    },
  );
}
