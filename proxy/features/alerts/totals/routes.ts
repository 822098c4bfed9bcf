/** `/api/incident-totals` and `/api/incident-subjects`: the incidents of a range, by cluster and by subject. */

import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import { canSeeCluster } from '#core/auth/viewer.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { catchStoreErrors } from '#core/history/read/store-reads.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { unknownCluster } from '#core/http/plugins/errors.ts';
import { historyUnavailable } from '#core/http/request/at.ts';
import { SingleParam } from '#core/http/request/query.ts';
import { type Range, parseRangeParams } from '#core/http/request/range.ts';
import { ApiError } from '#core/wire/api.ts';
import { IncidentTotals, RepeatedSubjects } from '#core/wire/incident-totals.ts';
import { type TotalsSources, readClusterTotals, readRepeatedSubjects } from './read.ts';

const Query = z.object({ cluster: SingleParam, from: SingleParam, to: SingleParam });

const SCOPE_DESCRIPTION =
  'The `from` and `to` parameters (RFC 3339) select up to 400 days; the default is the last day. Without `cluster`, the response covers every cluster that the caller can see. A length is a pair of bounds, and `maxMs` is null if there is no upper one.';

export function registerTotals(app: FastifyInstance, deps: TotalsSources & { clusters: Clusters }): void {
  /** Reads the selected clusters one at a time, so that other requests to the store are served in between. */
  const handler =
    <T>(
      read: (sources: TotalsSources, cluster: Cluster, range: Range, signal: AbortSignal) => Promise<T>,
      bodyOf: (results: T[]) => object,
    ) =>
    async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> => {
      const { cluster, ...times } = Query.parse(request.query);
      const visible = deps.clusters.all().filter(({ key }) => canSeeCluster(viewerOf(request).clusters, key));
      const keys = visible.map(({ key }) => key);
      if (cluster !== undefined && !keys.includes(cluster))
        return reply.code(400).send(unknownCluster(cluster, keys));
      const nowMs = deps.now();
      const wanted = parseRangeParams(times, nowMs);
      if (!wanted.ok) return reply.code(400).send(wanted.error);
      const range = {
        fromMs: Math.min(wanted.value.fromMs, nowMs),
        toMs: Math.min(wanted.value.toMs, nowMs),
      };
      const results = await catchStoreErrors(async () => {
        const all: T[] = [];
        for (const each of visible)
          if (cluster === undefined || each.key === cluster)
            all.push(await read(deps, each, range, request.signal));
        return all;
      });
      if (!results.ok) return reply.code(503).send(historyUnavailable(results.error));
      return reply.header('cache-control', 'no-store').send({ ...range, ...bodyOf(results.value) });
    };

  app.get(
    '/api/incident-totals',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['alerts'],
        summary: 'Add up the incidents of a time range for each cluster',
        description: `${SCOPE_DESCRIPTION} \`length\` is the time in the range with an incident. \`instances\` counts each instance once. \`levels\` are \`unknown\` where there is no data.`,
        querystring: Query,
        response: { 200: IncidentTotals, 400: ApiError, 503: ApiError },
      },
    },
    handler(readClusterTotals, (clusters) => ({ clusters })),
  );

  app.get(
    '/api/incident-subjects',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['alerts'],
        summary: 'List the subjects of more than one incident in a time range, the most frequent first',
        description: `${SCOPE_DESCRIPTION} An instance that went down with its member is not a subject. \`length\` is the time in the range with a problem of the subject.`,
        querystring: Query,
        response: { 200: RepeatedSubjects, 400: ApiError, 503: ApiError },
      },
    },
    handler(readRepeatedSubjects, (lists) => ({
      items: lists.flat().toSorted((a, b) => b.incidents - a.incidents || b.length.minMs - a.length.minMs),
    })),
  );
}
