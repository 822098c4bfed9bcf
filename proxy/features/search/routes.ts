/** `/api/search`: searches the members and instances of all clusters, without sending requests to them. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { listVisibleClusters } from '#core/auth/viewer.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { parseSearchText } from '#core/http/request/list.ts';
import { MultiParam, SingleParam, rejectUnknownParams, valuesOf } from '#core/http/request/query.ts';
import { ApiError } from '#core/wire/api.ts';
import { SearchResponse } from '#core/wire/search.ts';
import { search } from './search.ts';

const Query = z.object({ text: SingleParam, except: MultiParam });

export function registerSearch(app: FastifyInstance, clusters: Clusters): void {
  app.get(
    '/api/search',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['clusters'],
        summary: 'Search the most recently polled members and instances of all clusters',
        description:
          'Each word in the `text` parameter must occur in the name, or be a prefix of a word in the cluster, member or project name, or of an IP address. ' +
          'The `except` parameter lists clusters to exclude. Returns the 50 best matches and the number of remaining matches.',
        querystring: Query,
        response: { 200: SearchResponse, 400: ApiError },
      },
      preValidation: rejectUnknownParams(Query),
    },
    (request, reply) => {
      const { text, except } = Query.parse(request.query);
      const parsed = parseSearchText(text);
      if (!parsed.ok) return reply.code(400).send(parsed.error);
      void reply.header('cache-control', 'no-store');
      if (parsed.value.trim() === '') return reply.send({ members: [], instances: [], more: 0 });
      const excluded = new Set(valuesOf(except));
      const visible = listVisibleClusters(clusters, viewerOf(request).clusters);
      return reply.send(
        search(
          visible.filter(({ key }) => !excluded.has(key)),
          parsed.value,
        ),
      );
    },
  );
}
