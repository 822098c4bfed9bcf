/**
 * `/api/clusters/:cluster/trails`: the history of each member's reported status and probe result, the leader,
 * the verdict and data gaps.
 */
import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { Trails } from '../../wire/series.ts';
import { historyUnavailable } from '../../http/request/at.ts';
import type { PastRoutesDeps } from './past-list.ts';
import { type Cell, type Csv, timeCell } from '../../domain/csv.ts';
import { formatAsked } from '../../http/request/format.ts';
import { LIST_REFUSALS, csvOr, sendPage } from '../../http/request/list.ts';
import { One } from '../../http/request/query.ts';
import { rangeAsked } from '../../http/request/range.ts';
import { unknownMember } from '../../http/plugins/errors.ts';
import { clusterAsked } from '../../http/request/cluster.ts';

const TrailsQuery = z.object({ from: One, to: One, member: One, format: One });

export function registerTrails(app: FastifyInstance, { clusters, now }: PastRoutesDeps): void {
  app.get(
    '/api/clusters/:cluster/trails',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['history'],
        summary: 'Get the status history of all members, or of one, within a time range',
        description: 'from and to (RFC 3339) select up to 400 days; the default is the last day.',
        querystring: TrailsQuery,
        response: { 200: csvOr(Trails), ...LIST_REFUSALS },
      },
    },
    async (request, reply) => {
      const cluster = clusterAsked(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const { member, format, ...ends } = TrailsQuery.parse(request.query);
      const nowMs = now();
      const range = rangeAsked(ends, nowMs);
      if (!range.ok) return reply.code(400).send(range.error);
      const as = formatAsked(request, format);
      if (!as.ok) return reply.code(400).send(as.error);
      const { fromMs, toMs } = range.value;
      const found = await cluster.value.past.trails(fromMs, toMs, nowMs, member);
      if (!found.ok) return reply.code(503).send(historyUnavailable(found.error));
      const trails = found.value;
      if (trails === undefined) return reply.code(404).send(unknownMember(member ?? '', cluster.value.key));
      return sendPage(
        request,
        reply,
        { fromMs, toMs, format: as.value, next: null, nowMs, blind: trails.blind },
        {
          json: () => trails,
          csv: () => csvOfTrails(trails),
        },
      );
    },
  );
}

/** One row per interval. The last interval of each series ends at the end of the response's range. */
const csvOfTrails = (trails: Trails): Csv => ({
  header: ['trail', 'member', 'from', 'to', 'status', 'ours'],
  rows: [
    ...Object.entries(trails.members).flatMap(([member, spans]) =>
      rowsOf('member', spans, trails, ({ status, ours }) => [member, status, ours]),
    ),
    ...rowsOf('leader', trails.leaders, trails, ({ member }) => [member, null, null]),
    ...rowsOf('verdict', trails.levels, trails, ({ level }) => [null, level, null]),
    ...trails.blind.map(({ fromMs, toMs, cause }): Cell[] => [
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
  trail: string,
  spans: readonly T[],
  { toMs }: Trails,
  wordsOf: (span: T) => [member: Cell, status: Cell, ours: Cell],
): Cell[][] {
  return spans.map((span, index) => {
    const [member, status, ours] = wordsOf(span);
    const endMs = spans[index + 1]?.fromMs ?? toMs;
    return [trail, member, timeCell(span.fromMs), timeCell(endMs), status, ours];
  });
}
