/** `/api/search`: searches the members and instances of all clusters, without sending requests to them. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { listVisibleClusters } from '#core/auth/viewer.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import type { HistoryStore } from '#core/history/store.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { parseSearchText, sendReadError } from '#core/http/request/list.ts';
import { MultiParam, SingleParam, rejectUnknownParams, valuesOf } from '#core/http/request/query.ts';
import { ApiError } from '#core/wire/api.ts';
import { DeletedSearchResponse, SearchResponse } from '#core/wire/search.ts';
import { searchDeleted } from './deleted.ts';
import { search } from './search.ts';

const Query = z.object({ text: SingleParam, except: MultiParam });
const DeletedQuery = z.object({ text: SingleParam });

export function registerSearch(app: FastifyInstance, clusters: Clusters, store: HistoryStore): void {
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

  app.get(
    '/api/search/deleted',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['clusters'],
        summary: 'Search the history of all clusters for instances that were deleted or renamed',
        description:
          'One word in the `text` parameter must be the start of the name. The others can name the cluster and the project. Returns up to 5 matches.',
        querystring: DeletedQuery,
        response: { 200: DeletedSearchResponse, 400: ApiError, 503: ApiError },
      },
      preValidation: rejectUnknownParams(DeletedQuery),
    },
    async (request, reply) => {
      const text = parseSearchText(DeletedQuery.parse(request.query).text);
      if (!text.ok) return reply.code(400).send(text.error);
      const visible = listVisibleClusters(clusters, viewerOf(request).clusters);
      const found = await searchDeleted(store, visible, text.value);
      if (!found.ok) return sendReadError(reply, found.error);
      return reply.header('cache-control', 'no-store').send({ instances: found.value });
    },
  );
}
