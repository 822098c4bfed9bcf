import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { HistoryStore } from '#core/history/store.ts';
import { NOT_ALLOWED, viewerOf } from '#core/http/plugins/authorize.ts';
import { parseLimit, sendReadError } from '#core/http/request/list.ts';
import { SingleParam } from '#core/http/request/query.ts';
import { parseRangeParams } from '#core/http/request/range.ts';
import { ApiError } from '#core/wire/api.ts';
import { AuditResponse } from '#core/wire/audit.ts';

const AuditQuery = z.object({ from: SingleParam, to: SingleParam, limit: SingleParam, cursor: SingleParam });

export function registerAudit(
  app: FastifyInstance,
  { store, now }: { store: HistoryStore; now(): number },
): void {
  app.get(
    '/api/audit',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['session'],
        summary: 'List audit log entries in a time range, newest first',
        description:
          'Requires the operator role and access to all clusters. The `from` and `to` parameters (RFC 3339) default to the last 24 hours and can span up to 400 days. The `limit` parameter accepts 1 to 1000.',
        querystring: AuditQuery,
        response: { 200: AuditResponse, 400: ApiError, 403: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      // Audit entries cannot be filtered by cluster, so the user needs access to all clusters.
      if (viewerOf(request).clusters !== 'all') return reply.code(403).send(NOT_ALLOWED);
      const { limit, cursor, ...bounds } = AuditQuery.parse(request.query);
      // The end of the range is exclusive. Add 1 ms to include entries written just now.
      const range = parseRangeParams(bounds, now() + 1);
      if (!range.ok) return reply.code(400).send(range.error);
      const items = parseLimit(limit);
      if (!items.ok) return reply.code(400).send(items.error);
      const found = await store.audit({ ...range.value, limit: items.value, cursor });
      if (!found.ok) return sendReadError(reply, found.error);
      const response: AuditResponse = {
        ...range.value,
        entries: found.value.items,
        next: found.value.next,
      };
      return reply.header('cache-control', 'no-store').send(response);
    },
  );
}
