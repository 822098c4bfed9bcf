/** `/api/clusters/:cluster/changes`: what became different, the newest first. */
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
        summary: 'Changes within a range of time, the newest first',
        description:
          `Of the last day, or from and to (RFC 3339), at most 400 days. kind: ${ChangeKind.options.join(', ')}. ` +
          'text: found in what is shown of a change. limit: 1 to 1000.',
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
