/** `/api/clusters/:cluster/changes`: the changes in a cluster, newest first. */

import type { FastifyInstance } from 'fastify';
import { type CsvCell, timeCell } from '#core/domain/text/csv.ts';
import { LIST_RESPONSES, ListQuery, csvOr } from '#core/http/request/list.ts';
import { ChangeKind, type RecordedChange } from '#core/wire/change.ts';
import { ChangesResponse } from '#core/wire/history.ts';
import { type HistoryRoutesDeps, sendHistoryList } from './history-list.ts';

export function registerChanges(app: FastifyInstance, deps: HistoryRoutesDeps): void {
  app.get(
    '/api/clusters/:cluster/changes',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['history'],
        summary: 'List the changes within a time range, newest first',
        description:
          `The \`from\` and \`to\` parameters (RFC 3339) select up to 400 days; the default is the last day. Values for \`kind\`: ${ChangeKind.options.join(', ')}. ` +
          'The `text` parameter searches the displayed text of each change. The `limit` parameter accepts 1 to 1000.',
        querystring: ListQuery,
        response: { 200: csvOr(ChangesResponse), ...LIST_RESPONSES },
      },
    },
    (request, reply) =>
      sendHistoryList(request, reply, deps, {
        kinds: ChangeKind.options,
        read: (past, query) => past.changes(query),
        json: (changes, page): ChangesResponse => ({ ...page, changes }),
        csv: (changes) => ({ header: CHANGE_COLUMNS, rows: changes.map(cellsOfChange) }),
      }),
  );
}

export const CHANGE_COLUMNS = ['id', 'at', 'since', 'kind', 'member', 'before', 'after', 'note'] as const;

export const cellsOfChange = (change: RecordedChange): CsvCell[] => {
  const { id, atMs, sinceMs, kind, member, before, after, note } = change;
  return [id, timeCell(atMs), timeCell(sinceMs), kind, member, before, after, note];
};
