/**
 * `/api/clusters/:cluster/trails`: the history of each member's reported status and probe result, the leader,
 * the verdict and data gaps.
 */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { type CsvCell, type Csv, timeCell } from '#core/domain/text/csv.ts';
import { unknownMember } from '#core/http/plugins/errors.ts';
import { historyUnavailable } from '#core/http/request/at.ts';
import { resolveCluster } from '#core/http/request/cluster.ts';
import { parseResponseFormat } from '#core/http/request/format.ts';
import { LIST_RESPONSES, csvOr, sendPage } from '#core/http/request/list.ts';
import { SingleParam } from '#core/http/request/query.ts';
import { parseRangeParams } from '#core/http/request/range.ts';
import { StatusHistory } from '#core/wire/series.ts';
import type { HistoryRoutesDeps } from './history-list.ts';

const StatusHistoryQuery = z.object({
  from: SingleParam,
  to: SingleParam,
  member: SingleParam,
  format: SingleParam,
});

export function registerStatusHistory(app: FastifyInstance, { clusters, now }: HistoryRoutesDeps): void {
  app.get(
    '/api/clusters/:cluster/trails',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['history'],
        summary: 'Get the status history of all members, or of one, within a time range',
        description:
          'The `from` and `to` parameters (RFC 3339) select up to 400 days; the default is the last day.',
        querystring: StatusHistoryQuery,
        response: { 200: csvOr(StatusHistory), ...LIST_RESPONSES },
      },
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const { member, format, ...ends } = StatusHistoryQuery.parse(request.query);
      const nowMs = now();
      const range = parseRangeParams(ends, nowMs);
      if (!range.ok) return reply.code(400).send(range.error);
      const as = parseResponseFormat(request, format);
      if (!as.ok) return reply.code(400).send(as.error);
      const { fromMs, toMs } = range.value;
      const result = await cluster.value.history.statusHistory(fromMs, toMs, nowMs, member, request.signal);
      if (!result.ok) return reply.code(503).send(historyUnavailable(result.error));
      const statusHistory = result.value;
      if (statusHistory === undefined)
        return reply.code(404).send(unknownMember(member ?? '', cluster.value.key));
      return sendPage(
        request,
        reply,
        { fromMs, toMs, format: as.value, next: null, nowMs, dataGaps: statusHistory.blind },
        {
          json: () => statusHistory,
          csv: () => csvOfStatusHistory(statusHistory),
        },
      );
    },
  );
}

/**
 * Returns one CSV row per interval. The last interval of each series ends where the response's time range
 * ends.
 */
const csvOfStatusHistory = (statusHistory: StatusHistory): Csv => ({
  header: ['trail', 'member', 'from', 'to', 'status', 'ours'],
  rows: [
    ...Object.entries(statusHistory.members).flatMap(([member, spans]) =>
      rowsOf('member', spans, statusHistory, ({ status, ours: probe }) => [member, status, probe]),
    ),
    ...rowsOf('leader', statusHistory.leaders, statusHistory, ({ member }) => [member, null, null]),
    ...rowsOf('verdict', statusHistory.levels, statusHistory, ({ level }) => [null, level, null]),
    ...statusHistory.blind.map(({ fromMs, toMs, cause }): CsvCell[] => [
      'blind',
      null,
      timeCell(fromMs),
      timeCell(toMs),
      cause,
      null,
    ]),
  ],
});

function rowsOf<T extends { fromMs: number }>(
  lane: string,
  spans: readonly T[],
  { toMs }: StatusHistory,
  cellsOf: (span: T) => [member: CsvCell, status: CsvCell, probe: CsvCell],
): CsvCell[][] {
  return spans.map((span, index) => {
    const [member, status, probe] = cellsOf(span);
    const endMs = spans[index + 1]?.fromMs ?? toMs;
    return [lane, member, timeCell(span.fromMs), timeCell(endMs), status, probe];
  });
}
