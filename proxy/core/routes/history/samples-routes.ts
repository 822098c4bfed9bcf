/** `/api/clusters/:cluster/samples`: member metrics aggregated into fixed steps, oldest first. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { METRICS, fromStoredValue, isMetric } from '#core/domain/resources/metrics.ts';
import { type CsvCell, type Csv, timeCell } from '#core/domain/text/csv.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { coveringSteps } from '#core/history/read/steps.ts';
import type { SampleRow, Steps } from '#core/history/store.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { historyUnavailable } from '#core/http/request/at.ts';
import { resolveCluster } from '#core/http/request/cluster.ts';
import { parseResponseFormat } from '#core/http/request/format.ts';
import { LIST_RESPONSES, badCursor, csvOr, sendPage } from '#core/http/request/list.ts';
import { type ApiResult, MultiParam, SingleParam, quoted, valuesOf } from '#core/http/request/query.ts';
import { type Range, parseRangeParams } from '#core/http/request/range.ts';
import { err, ok } from '#core/util/result.ts';
import { type SampleColumns, SamplesResponse } from '#core/wire/history.ts';
import type { HistoryRoutesDeps } from './history-list.ts';

const SamplesQuery = z.object({
  from: SingleParam,
  to: SingleParam,
  member: MultiParam,
  metric: MultiParam,
  step: SingleParam,
  cursor: SingleParam,
  format: SingleParam,
});

const STEPS = {
  '10s': 10_000,
  '1m': MINUTE_MS,
  '15m': 15 * MINUTE_MS,
  '1h': 60 * MINUTE_MS,
  '1d': 1440 * MINUTE_MS,
} as const;
/** The maximum number of steps in a range with `step=auto`. */
const MAX_STEPS = 1000;
/** The maximum number of data points per page, across all series. */
const MAX_CELLS = 100_000;
/**
 * The estimated number of series per member without a metric filter: the standard metrics plus a few pools.
 */
const ESTIMATED_METRICS = Object.keys(METRICS).length + 4;

export function registerSamples(app: FastifyInstance, { clusters, now }: HistoryRoutesDeps): void {
  app.get(
    '/api/clusters/:cluster/samples',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['history'],
        summary: 'Get member metrics within a time range, aggregated by step',
        description:
          'The `from` and `to` parameters (RFC 3339) select up to 400 days; the default is the last day. Values for `metric`: ' +
          `${Object.keys(METRICS).join(', ')}, pool:NAME. Values for \`step\`: ${Object.keys(STEPS).join(', ')}, or auto, which selects the ` +
          `smallest step that is still stored and gives at most ${MAX_STEPS} steps.`,
        querystring: SamplesQuery,
        response: { 200: csvOr(SamplesResponse), ...LIST_RESPONSES },
      },
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const nowMs = now();
      const query = SamplesQuery.parse(request.query);
      const parsed = parseSamplesQuery(query, nowMs);
      if (!parsed.ok) return reply.code(400).send(parsed.error);
      const as = parseResponseFormat(request, query.format);
      if (!as.ok) return reply.code(400).send(as.error);
      const { wanted, members, metrics } = parsed.value;
      const steps = isAuto(query.step) ? await cluster.value.history.sampleSteps(wanted) : ok(wanted);
      if (!steps.ok) return reply.code(503).send(historyUnavailable(steps.error));
      const { fromMs, toMs, stepMs } = steps.value;
      const startMs = parsePageStart(query.cursor, steps.value);
      if (startMs === null) return reply.code(400).send(badCursor());
      const expected =
        (members?.length ?? cluster.value.view().snapshot.members.length) *
        (metrics?.length ?? ESTIMATED_METRICS);
      const pageMs = stepMs * Math.max(1, Math.floor(MAX_CELLS / Math.max(1, expected)));
      const endMs = Math.min(toMs, startMs + pageMs);
      const result = await cluster.value.history.samples({
        members,
        metrics,
        stepMs,
        fromMs: startMs,
        toMs: endMs,
      });
      if (!result.ok) return reply.code(503).send(historyUnavailable(result.error));
      const page = pageOf(result.value, { fromMs: startMs, toMs: endMs }, stepMs);
      const next = page.toMs < toMs ? String(page.toMs) : null;
      return sendPage(
        request,
        reply,
        { fromMs, toMs, format: as.value, next, nowMs },
        {
          json: (): SamplesResponse => ({ ...page, stepMs, next }),
          csv: () => csvOfSamples(page, stepMs),
        },
      );
    },
  );
}

type SamplesRequest = {
  wanted: Steps;
  members: string[] | undefined;
  metrics: string[] | undefined;
};

/** Steps are aligned to the Unix epoch, so the range is widened to whole steps. */
function parseSamplesQuery(query: z.infer<typeof SamplesQuery>, nowMs: number): ApiResult<SamplesRequest> {
  const range = parseRangeParams(query, nowMs);
  if (!range.ok) return range;
  const step = parseStep(query.step, range.value);
  if (!step.ok) return step;
  const members = valuesOf(query.member);
  const metrics = valuesOf(query.metric);
  const unknown = metrics.find((metric) => !isMetric(metric));
  if (unknown !== undefined) {
    const hint = `Use ${Object.keys(METRICS).join(', ')} or pool:NAME.`;
    return err(apiError('unknown-metric', `There is no metric ${quoted(unknown)}.`, hint));
  }
  return ok({
    wanted: coveringSteps(range.value, step.value),
    members: members.length === 0 ? undefined : members,
    metrics: metrics.length === 0 ? undefined : metrics,
  });
}

function parsePageStart(cursor: string | undefined, { fromMs, toMs, stepMs }: Steps): number | null {
  if (cursor === undefined) return fromMs;
  const startMs = /^\d{1,15}$/.test(cursor) ? Number(cursor) : NaN;
  return startMs >= fromMs && startMs < toMs && startMs % stepMs === 0 ? startMs : null;
}

const isAuto = (step: string | undefined): step is 'auto' | undefined =>
  step === undefined || step === 'auto';

function parseStep(step: string | undefined, { fromMs, toMs }: Range): ApiResult<number> {
  const steps = Object.entries(STEPS);
  if (isAuto(step)) {
    const fitting = steps.find(([, stepMs]) => (toMs - fromMs) / stepMs <= MAX_STEPS);
    return ok(fitting?.[1] ?? STEPS['1d']);
  }
  const named = steps.find(([name]) => name === step);
  if (named !== undefined) return ok(named[1]);
  const hint = `Use ${Object.keys(STEPS).join(', ')} or auto.`;
  return err(apiError('bad-step', `There is no step ${quoted(step)}.`, hint));
}

type SamplesPage = Range & { series: SampleColumns[] };

/** Builds one page of samples. It covers fewer steps if there are more series than estimated. */
function pageOf(rows: readonly SampleRow[], { fromMs, toMs }: Range, stepMs: number): SamplesPage {
  const byMember = Map.groupBy(rows, ({ member }) => member);
  const groups = [...byMember].flatMap(([member, own]) =>
    [...Map.groupBy(own, ({ metric }) => metric)].map(([metric, metricRows]) => ({
      member,
      metric,
      rows: metricRows,
    })),
  );
  const maxSteps = Math.max(1, Math.floor(MAX_CELLS / Math.max(1, groups.length)));
  const steps = Math.min(maxSteps, Math.round((toMs - fromMs) / stepMs));
  const column = <T>(value: T): T[] => Array.from({ length: steps }, () => value);
  const series = groups.map(({ member, metric, rows: own }): SampleColumns => {
    const columns: SampleColumns = {
      member,
      metric,
      count: column(0),
      min: column<number | null>(null),
      mean: column<number | null>(null),
      max: column<number | null>(null),
    };
    for (const { atMs, count, min, sum, max } of own) {
      const index = Math.floor((atMs - fromMs) / stepMs);
      if (index < 0 || index >= steps || count === 0) continue;
      columns.count[index] = count;
      columns.min[index] = fromStoredValue(metric, min);
      columns.mean[index] = fromStoredValue(metric, sum / count);
      columns.max[index] = fromStoredValue(metric, max);
    }
    return columns;
  });
  return { fromMs, toMs: fromMs + steps * stepMs, series };
}

/** Returns one CSV row per series and step, omitting steps without samples. */
const csvOfSamples = ({ fromMs, series }: SamplesPage, stepMs: number): Csv => ({
  header: ['at', 'member', 'metric', 'count', 'min', 'mean', 'max'],
  rows: series.flatMap(({ member, metric, count, min, mean, max }) =>
    count.flatMap((measured, index): CsvCell[][] => {
      if (measured === 0) return [];
      const at = timeCell(fromMs + index * stepMs);
      return [[at, member, metric, measured, min[index] ?? null, mean[index] ?? null, max[index] ?? null]];
    }),
  ),
});
