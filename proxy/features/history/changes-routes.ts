/** `/api/clusters/:cluster/changes`: the changes in a cluster, newest first. */
import type { FastifyInstance } from 'fastify';
import { ChangeKind, type RecordedChange } from '../../wire/change.ts';
import { ChangesAnswer } from '../../wire/history.ts';
import { type Cell, timeCell } from '../../domain/csv.ts';
import { LIST_REFUSALS, ListQuery, csvOr } from '../../http/request/list.ts';
import { type PastRoutesDeps, answerList } from './past-list.ts';

export function registerChanges(app: FastifyInstance, deps: PastRoutesDeps): void {
  app.get(
    '/api/clusters/:cluster/changes',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['history'],
        summary: 'List the changes within a time range, newest first',
        description:
          `from and to (RFC 3339) select up to 400 days; the default is the last day. Values for kind: ${ChangeKind.options.join(', ')}. ` +
          'text searches the displayed text of each change. limit is 1 to 1000.',
        querystring: ListQuery,
        response: { 200: csvOr(ChangesAnswer), ...LIST_REFUSALS },
      },
    },
    (request, reply) =>
      answerList(request, reply, deps, {
        kinds: ChangeKind.options,
        read: (past, query) => past.changes(query),
        json: (changes, page): ChangesAnswer => ({ ...page, changes }),
        csv: (changes) => ({ header: CHANGE_COLUMNS, rows: changes.map(cellsOfChange) }),
      }),
  );
}

export const CHANGE_COLUMNS = ['id', 'at', 'since', 'kind', 'member', 'before', 'after', 'note'] as const;

export const cellsOfChange = (change: RecordedChange): Cell[] => {
  const { id, atMs, sinceMs, kind, member, before, after, note } = change;
  return [id, timeCell(atMs), timeCell(sinceMs), kind, member, before, after, note];
};
