/** `/api/clusters/:cluster/resilience`: the predicted effect of member failures, now or at an earlier time. */

import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { FeatureDeps } from '#core/http/feature.ts';
import { apiError, unknownMember } from '#core/http/plugins/errors.ts';
import { ClusterParams } from '#core/http/request/cluster.ts';
import { AtQuery, sendLiveOrHistorical } from '#core/http/request/live-or-historical.ts';
import { rejectUnknownParams, valuesOf } from '#core/http/request/query.ts';
import { ok } from '#core/util/result.ts';
import { ApiError } from '#core/wire/api.ts';
import type { AnalysisCache } from './analysis-cache.ts';
import { type CoveredAnalysis, findUnknownMember, resilienceOf, scenarioOf } from './analysis.ts';
import { describeOutlook } from './rules/outlook.ts';
import { Resilience, ResilienceSummary, ScenarioDetail } from './wire/resilience.ts';

/** Enough for a failure domain of a large cluster, which `MultiParam` would reject. */
const MAX_MEMBERS = 500;

const ScenarioQuery = z.extend(AtQuery, { member: z.optional(z.union([z.string(), z.array(z.string())])) });
const OTHER_RESPONSES = { 304: z.null(), 400: ApiError, 404: ApiError, 503: ApiError };

function checkSelection(members: readonly string[]): ApiError | null {
  if (members.length === 0)
    return apiError('no-members', 'No member is selected.', 'Add ?member=NAME for each member that fails.');
  if (members.length <= MAX_MEMBERS) return null;
  return apiError(
    'too-many-members',
    `${members.length} members are selected.`,
    `Select at most ${MAX_MEMBERS}.`,
  );
}

export function registerResilience(
  app: FastifyInstance,
  deps: Pick<FeatureDeps, 'clusters' | 'now'>,
  cacheOf: (cluster: Cluster) => AnalysisCache,
): void {
  const send = (
    request: FastifyRequest,
    reply: FastifyReply,
    respond: (covered: CoveredAnalysis) => object | undefined,
    unknown?: (cluster: Cluster) => ApiError,
  ): Promise<FastifyReply> =>
    sendLiveOrHistorical(request, reply, deps, {
      live: async (cluster) => respond(await cacheOf(cluster).live()),
      async past(cluster, atMs) {
        const covered = await cacheOf(cluster).past(atMs);
        return covered.ok ? ok(respond(covered.value)) : covered;
      },
      ...(unknown && { unknown }),
    });

  app.get(
    '/api/clusters/:cluster/resilience',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['clusters'],
        summary: 'Predict the failure of each member and failure domain, now or at an earlier time',
        description:
          'Also returns the memory of each member and findings with their fixes. `limits` lists stale inputs and factors that the prediction could not take into account. `observedAtMs` is null if there is no data for the time.',
        params: ClusterParams,
        querystring: AtQuery,
        response: { 200: Resilience, ...OTHER_RESPONSES },
      },
      preValidation: rejectUnknownParams(AtQuery),
    },
    (request, reply) => send(request, reply, resilienceOf),
  );

  app.get(
    '/api/clusters/:cluster/resilience/summary',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['clusters'],
        summary: 'Summarize the worst failure of a single member, now or at an earlier time',
        description: 'Returns one sentence and the number of findings.',
        params: ClusterParams,
        querystring: AtQuery,
        response: { 200: ResilienceSummary, ...OTHER_RESPONSES },
      },
      preValidation: rejectUnknownParams(AtQuery),
    },
    (request, reply) =>
      send(request, reply, (covered): ResilienceSummary => {
        const { observedAtMs, summary, findingCount } = resilienceOf(covered);
        return { observedAtMs, summary, findingCount };
      }),
  );

  app.get(
    '/api/clusters/:cluster/resilience/scenario',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['clusters'],
        summary: 'Predict the failure of the selected members, now or at an earlier time',
        description: `Repeat \`member\` for up to ${MAX_MEMBERS} members that fail together. Returns the outcome and reason for each of their running instances.`,
        params: ClusterParams,
        querystring: ScenarioQuery,
        response: { 200: ScenarioDetail, ...OTHER_RESPONSES },
      },
      preValidation: rejectUnknownParams(ScenarioQuery),
    },
    (request, reply) => {
      const members = [...new Set(valuesOf(ScenarioQuery.parse(request.query).member))];
      const problem = checkSelection(members);
      if (problem !== null) return reply.code(400).send(problem);
      let missing: string | undefined;
      return send(
        request,
        reply,
        (covered) => {
          missing = findUnknownMember(covered.analysis, members);
          const scenario = missing === undefined ? scenarioOf(covered, members) : undefined;
          return scenario && { ...scenario, outlook: describeOutlook(scenario) };
        },
        ({ key }) => unknownMember(missing ?? '', key),
      );
    },
  );
}
