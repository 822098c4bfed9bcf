/** The spans of several instances at once, for lanes and for the strips of a list. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { Clusters } from '#core/cluster/clusters.ts';
import { parseQualifiedName } from '#core/domain/instances/instance-name.ts';
import { MAX_SPAN_INSTANCES } from '#core/domain/instances/spans.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { ClusterParams, resolveCluster } from '#core/http/request/cluster.ts';
import { jsonBody, sendWithEtag } from '#core/http/request/conditional.ts';
import { LIST_RESPONSES, sendReadError } from '#core/http/request/list.ts';
import { MultiParam, SingleParam, rejectUnknownParams, valuesOf } from '#core/http/request/query.ts';
import { parseRangeParams } from '#core/http/request/range.ts';
import { InstanceSpans } from '#core/wire/instance-history.ts';

const SpansQuery = z.object({ from: SingleParam, to: SingleParam, instance: MultiParam });

const TOO_MANY = apiError(
  'bad-request',
  `More than ${MAX_SPAN_INSTANCES} instances are named.`,
  'Split them into several requests.',
);

export function registerInstanceSpans(
  app: FastifyInstance,
  deps: { clusters: Clusters; now(): number },
): void {
  app.get(
    '/api/clusters/:cluster/instance-spans',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['clusters'],
        summary: 'Get the spans of the named instances, or of those that were down in a range',
        params: ClusterParams,
        querystring: SpansQuery,
        response: { 200: InstanceSpans, ...LIST_RESPONSES },
      },
      preValidation: rejectUnknownParams(SpansQuery),
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, deps.clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const [query, nowMs] = [SpansQuery.parse(request.query), deps.now()];
      const range = parseRangeParams(query, nowMs);
      if (!range.ok) return reply.code(400).send(range.error);
      const names = valuesOf(query.instance);
      if (names.length > MAX_SPAN_INSTANCES) return reply.code(400).send(TOO_MANY);
      const spans = await cluster.value.history.spans({
        fromMs: Math.min(range.value.fromMs, nowMs),
        toMs: Math.min(range.value.toMs, nowMs),
        instances: names.length === 0 ? null : names.map(parseQualifiedName),
        signal: request.signal,
      });
      return spans.ok
        ? sendWithEtag(request, reply, jsonBody(spans.value))
        : sendReadError(reply, spans.error);
    },
  );
}
