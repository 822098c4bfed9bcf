/** `/api/digest`: what is worth a look, and what happened in the last days. */

import * as z from 'zod/mini';
import { listVisibleClusters } from '#core/auth/viewer.ts';
import { DAY_MS } from '#core/domain/time.ts';
import type { Digests } from '#core/http/digests.ts';
import type { Feature } from '#core/http/feature.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { unknownCluster } from '#core/http/plugins/errors.ts';
import { historyUnavailable, parseAtParam } from '#core/http/request/at.ts';
import { SingleParam, rejectUnknownParams } from '#core/http/request/query.ts';
import { ApiError } from '#core/wire/api.ts';
import { Digest } from '#core/wire/digest.ts';

const error = 'expected a whole number from 1 to 30';
const Query = z.object({
  cluster: SingleParam,
  days: z._default(z.string().check(z.regex(/^(?:[1-9]|[12]\d|30)$/, { error })), '7'),
  at: SingleParam,
});

export const digestFeature: Feature<{ digests: Digests }> = (app, { clusters, digests, now }) => {
  app.get(
    '/api/digest',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['history'],
        summary: 'Get what is worth a look and what happened in the last days, now or at an earlier time',
        description:
          'Without `cluster`, it covers every cluster that the caller can see. Usage can be two minutes old, and activity a few seconds. The wording of the sentences can change.',
        querystring: Query,
        response: { 200: Digest, 400: ApiError, 503: ApiError },
      },
      preValidation: rejectUnknownParams(Query),
    },
    async (request, reply) => {
      const { cluster, days, at } = Query.parse(request.query);
      const visible = listVisibleClusters(clusters, viewerOf(request).clusters);
      const chosen = visible.filter(({ key }) => (cluster ?? key) === key);
      if (cluster !== undefined && chosen.length === 0)
        return reply.code(400).send(
          unknownCluster(
            cluster,
            visible.map(({ key }) => key),
          ),
        );
      const toMs = parseAtParam(at, now());
      if (!toMs.ok) return reply.code(400).send(toMs.error);
      const digest = await digests({ clusters: chosen, lengthMs: Number(days) * DAY_MS, toMs: toMs.value });
      if (!digest.ok) return reply.code(503).send(historyUnavailable(digest.error));
      return reply.header('cache-control', 'no-store').send(digest.value);
    },
  );
};
