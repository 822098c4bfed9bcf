/** The routes under `/api/clusters/:cluster/maintenance`. */

import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import type { Authenticator } from '#core/auth/authenticator.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { requireSameOrigin } from '#core/http/plugins/same-origin.ts';
import { requireJson } from '#core/http/request/body.ts';
import { ClusterParams, resolveCluster } from '#core/http/request/cluster.ts';
import { parseLimit } from '#core/http/request/list.ts';
import { SingleParam } from '#core/http/request/query.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { ApiError } from '#core/wire/api.ts';
import {
  MaintenanceCommand,
  MaintenancePlan,
  MaintenancePlanRequest,
  MaintenanceReport,
  MaintenanceRequest,
  MaintenanceRun,
  MaintenanceRuns,
} from '#core/wire/maintenance-run.ts';
import { CSRF_NOTE, ERROR_RESPONSES, actionsDenied, refusalFor, requesterOf } from '../actions/access.ts';
import type { Maintenance } from './maintenance.ts';

export type MaintenanceRoutesDeps = { maintenance: Maintenance; clusters: Clusters; access: Authenticator };

type RouteResult = Result<object, { status: number; error: ApiError }>;
type Handler = (request: FastifyRequest, cluster: Cluster) => RouteResult | Promise<RouteResult>;

const BASE = '/api/clusters/:cluster/maintenance';
/** Large enough for the names of 1,000 members. */
const BODY_LIMIT = 512 * 1024;
const WRITING = { bodyLimit: BODY_LIMIT, onRequest: [requireSameOrigin, requireJson] };
const RunsQuery = z.object({ limit: SingleParam, cursor: SingleParam });
const RunParams = z.extend(ClusterParams, { id: z.string() });

export function registerMaintenance(app: FastifyInstance, deps: MaintenanceRoutesDeps): void {
  const { maintenance, clusters, access } = deps;
  const respond =
    (status: number, handler: Handler) =>
    async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const outcome = await handler(request, cluster.value);
      return outcome.ok
        ? reply.code(status).header('cache-control', 'no-store').send(outcome.value)
        : reply.code(outcome.error.status).send(outcome.error.error);
    };

  app.post(
    `${BASE}/plan`,
    {
      config: { access: 'operator' },
      schema: {
        tags: ['actions'],
        summary: 'Plan rolling maintenance',
        description: `For operators. Returns the order of the members, with their gates and evacuations as of now. Changes nothing.${CSRF_NOTE}`,
        params: ClusterParams,
        body: MaintenancePlanRequest,
        response: { 200: MaintenancePlan, ...ERROR_RESPONSES },
      },
      ...WRITING,
    },
    respond(
      200,
      (request, cluster) =>
        denial(request, cluster) ??
        maintenance.plan(cluster, MaintenancePlanRequest.parse(request.body).members),
    ),
  );

  app.post(
    BASE,
    {
      config: { access: 'operator' },
      schema: {
        tags: ['actions'],
        summary: 'Start rolling maintenance',
        description:
          'For operators. The `id` field is a UUID that you choose; repeating a request returns the existing run. A 409 has the error code `busy` ' +
          `(another run is active) or \`id-taken\`.${CSRF_NOTE}`,
        params: ClusterParams,
        body: MaintenanceRequest,
        response: { 202: MaintenanceRun, 409: ApiError, ...ERROR_RESPONSES },
      },
      ...WRITING,
    },
    respond(
      202,
      (request, cluster) =>
        denial(request, cluster) ??
        maintenance.start(cluster, MaintenanceRequest.parse(request.body), requesterOf(request, access)),
    ),
  );

  app.get(
    BASE,
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['actions'],
        summary: 'List the rolling maintenance runs',
        description:
          'Newest first. The `refusal` field is the reason why the caller cannot control runs, or null. Returns all runs unless `limit` (1 to 1000, default 200) ' +
          'or `cursor` is set. With either, the `next` field is the `cursor` of the next page, or null on the last page.',
        params: ClusterParams,
        querystring: RunsQuery,
        response: { 200: MaintenanceRuns, 400: ApiError, 404: ApiError, 503: ApiError },
      },
    },
    respond(200, async (request, cluster) => {
      const { limit, cursor } = RunsQuery.parse(request.query);
      const pageSize = parseLimit(limit);
      if (!pageSize.ok) return err({ status: 400, error: pageSize.error });
      const found = await maintenance.list(cluster, cursor);
      if (!found.ok) return found;
      const refusal = refusalFor(viewerOf(request), cluster);
      if (limit === undefined && cursor === undefined)
        return ok({ refusal, runs: found.value } satisfies MaintenanceRuns);
      const runs = found.value.slice(0, pageSize.value);
      const next = runs.length < found.value.length ? (runs.at(-1)?.id ?? null) : null;
      return ok({ refusal, runs, next } satisfies MaintenanceRuns);
    }),
  );

  app.get(
    `${BASE}/:id`,
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['actions'],
        summary: 'Get a rolling maintenance run',
        description:
          'Includes the downtime of each instance. While the run is active, it is the downtime so far.',
        params: RunParams,
        response: { 200: MaintenanceReport, 404: ApiError, 503: ApiError },
      },
    },
    respond(200, (request, cluster) => maintenance.report(cluster, RunParams.parse(request.params).id)),
  );

  app.post(
    `${BASE}/:id/commands`,
    {
      config: { access: 'operator' },
      schema: {
        tags: ['actions'],
        summary: 'Control a rolling maintenance run',
        description:
          'For operators. The commands `continue`, `override` and `skip` require `member`, and `override` also requires `gates`. A 409 with the ' +
          `error code \`not-applicable\` means that the run does not accept the command now.${CSRF_NOTE}`,
        params: RunParams,
        body: MaintenanceCommand,
        response: { 200: MaintenanceRun, 409: ApiError, ...ERROR_RESPONSES },
      },
      ...WRITING,
    },
    respond(200, (request, cluster) => {
      const command = MaintenanceCommand.parse(request.body);
      // An abort sends nothing to the cluster, so a logged-in operator can end a run that has lost its certificate.
      const isExempt = command.command === 'abort' && viewerOf(request).by !== 'open';
      return (
        (isExempt ? null : denial(request, cluster)) ??
        missingField(command) ??
        maintenance.command(
          cluster,
          RunParams.parse(request.params).id,
          command,
          requesterOf(request, access),
        )
      );
    }),
  );
}

function denial(request: FastifyRequest, cluster: Cluster): RouteResult | null {
  const refusal = refusalFor(viewerOf(request), cluster);
  return refusal === null ? null : err({ status: 403, error: actionsDenied(refusal) });
}

function missingField({ command, member, gates }: MaintenanceCommand): RouteResult | null {
  const missing = (field: string, remedy: string): RouteResult =>
    err({
      status: 400,
      error: apiError('bad-request', `The command "${command}" requires "${field}".`, remedy),
    });
  if (member === undefined && (command === 'continue' || command === 'override' || command === 'skip'))
    return missing('member', 'Send the name of the member.');
  return command === 'override' && gates === undefined
    ? missing('gates', 'Send the IDs of the gates.')
    : null;
}
