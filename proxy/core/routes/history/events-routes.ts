/**
 * `/api/clusters/:cluster/events`: lifecycle events, finished operations, raised and cleared warnings, and
 * operator actions.
 */

import type { FastifyInstance } from 'fastify';
import { describeAction } from '#core/domain/activity/action.ts';
import { type CsvCell, type Csv, timeCell } from '#core/domain/text/csv.ts';
import { LIST_RESPONSES, ListQuery, csvOr } from '#core/http/request/list.ts';
import { EventsResponse } from '#core/wire/history.ts';
import { OCCURRENCE_KINDS, type Occurrence } from '#core/wire/occurrence.ts';
import { type HistoryRoutesDeps, sendHistoryList } from './history-list.ts';

export function registerEvents(app: FastifyInstance, deps: HistoryRoutesDeps): void {
  app.get(
    '/api/clusters/:cluster/events',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['history'],
        summary:
          'List lifecycle events, finished operations and actions, and raised and cleared warnings within a time range, newest first',
        description:
          `The \`from\` and \`to\` parameters (RFC 3339) select up to 400 days; the default is the last day. Values for \`kind\`: ${OCCURRENCE_KINDS.join(', ')}. ` +
          'The `text` parameter searches the displayed text of each event. The `limit` parameter accepts 1 to 1000.',
        querystring: ListQuery,
        response: { 200: csvOr(EventsResponse), ...LIST_RESPONSES },
      },
    },
    (request, reply) =>
      sendHistoryList(request, reply, deps, {
        kinds: OCCURRENCE_KINDS,
        read: (past, query) => past.occurrences(query),
        json: (events, page): EventsResponse => ({ ...page, events }),
        csv: csvOfEvents,
      }),
  );
}

/** Common fields get their own columns. The `data` column contains the full record as JSON. */
const csvOfEvents = (events: readonly Occurrence[]): Csv => ({
  header: ['id', 'at', 'kind', 'member', 'what', 'state', 'data'],
  rows: events.map((event) => [event.id, timeCell(event.atMs), event.kind, event.member, ...cellsOf(event)]),
});

function cellsOf(event: Occurrence): CsvCell[] {
  if (event.kind === 'lifecycle') return [event.event.action, null, JSON.stringify(event.event)];
  if (event.kind === 'operation') {
    return [event.operation.description, event.operation.status, JSON.stringify(event.operation)];
  }
  if (event.kind === 'action')
    return [describeAction(event.action), event.action.state, JSON.stringify(event.action)];
  return [event.warning.type, event.phase, JSON.stringify(event.warning)];
}
