/** `/api/clusters/:cluster/export`: the history of a time range as a downloadable file. */
import { foldMoveOccurrences } from '../../domain/instance-events.ts';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import type { HistoryStore } from '../../history/store.ts';
import { apiError } from '../../http/plugins/errors.ts';
import { err, ok } from '../../result.ts';
import { ApiError } from '../../wire/api.ts';
import { type ChronicleEntry, chronicle } from '../../domain/chronicle.ts';
import { ExportResponse } from '../../wire/export.ts';
import { collectExportData } from './collect.ts';
import { type Incident, incidentReport } from './report.ts';
import { problemsIn, summarize } from '../../domain/summary.ts';
import { resolveTimeZone } from './format-time.ts';
import { historyUnavailable } from '../../http/request/at.ts';
import { type Csv, csvOf, timeCell } from '../../domain/csv.ts';
import { type ApiResult, SingleParam, quoted } from '../../http/request/query.ts';
import { type Range, parseRangeParams } from '../../http/request/range.ts';
import { formatRfc3339 } from '../../http/request/rfc3339.ts';
import { resolveCluster } from '../../http/request/cluster.ts';
import type { Clusters } from '../../cluster/clusters.ts';

const ExportQuery = z.object({ from: SingleParam, to: SingleParam, format: SingleParam, zone: SingleParam });

const CONTENT_TYPES = {
  md: 'text/markdown; charset=utf-8',
  csv: 'text/csv; charset=utf-8',
  json: 'application/json; charset=utf-8',
} as const;
type Format = keyof typeof CONTENT_TYPES;

/** `root` is the base path of the public URL. */
export type ExportRoutesDeps = { clusters: Clusters; store: HistoryStore; root: string; now(): number };

export function registerExport(app: FastifyInstance, { clusters, store, root, now }: ExportRoutesDeps): void {
  app.get(
    '/api/clusters/:cluster/export',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['history'],
        summary: 'Export the history of a time range as a file',
        description:
          'The `from` and `to` parameters (RFC 3339) select up to 400 days; the default is the last day. The `format` parameter is `md` (the default), `csv` or `json`. ' +
          'The `zone` parameter is an IANA time zone that the Markdown report shows in addition to UTC.',
        querystring: ExportQuery,
        response: { 200: FILE, 400: ApiError, 404: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const { key, view } = cluster.value;
      const nowMs = now();
      const parsed = parseExportQuery(ExportQuery.parse(request.query), nowMs);
      if (!parsed.ok) return reply.code(400).send(parsed.error);
      const { format, zone, ...range } = parsed.value;
      const collected = await collectExportData(cluster.value, store, range, nowMs);
      if (!collected.ok) return reply.code(503).send(historyUnavailable(collected.error));
      const { snapshot } = view();
      const incident: Incident = {
        ...range,
        ...collected.value,
        zone,
        cluster: snapshot.cluster,
        rollCallIntervalMs: snapshot.rollCallIntervalMs,
        probeIntervalMs: snapshot.probeIntervalMs,
        links: linksTo(request, root, key, range),
        madeAtMs: nowMs,
      };
      return reply
        .header('cache-control', 'no-store')
        .header('content-disposition', `attachment; filename="${fileName(key, range, format)}"`)
        .type(CONTENT_TYPES[format])
        .send(Buffer.from(WRITERS[format](incident)));
    },
  );
}

const FILE = {
  description: 'The exported file',
  content: {
    'text/markdown': { schema: z.string() },
    'text/csv': { schema: z.string() },
    'application/json': { schema: ExportResponse },
  },
};

function parseExportQuery(
  { format = 'md', zone: named = 'UTC', ...ends }: z.infer<typeof ExportQuery>,
  nowMs: number,
): ApiResult<Range & { format: Format; zone: string }> {
  const range = parseRangeParams(ends, nowMs);
  if (!range.ok) return range;
  if (format !== 'md' && format !== 'csv' && format !== 'json') {
    return err(
      apiError('bad-format', `The format ${quoted(format)} is not supported.`, 'Use md, csv or json.'),
    );
  }
  const zone = resolveTimeZone(named);
  if (zone === null) {
    return err(
      apiError(
        'bad-zone',
        `There is no time zone ${quoted(named)}.`,
        'Use an IANA name such as Europe/Berlin, or UTC.',
      ),
    );
  }
  return ok({ ...range.value, format, zone });
}

const WRITERS: Readonly<Record<Format, (incident: Incident) => string>> = {
  md: incidentReport,
  csv: (incident) => csvOf(csvOfEntries(incident)),
  json: (incident) => `${JSON.stringify(toExportResponse(incident), null, 2)}\n`,
};

function toExportResponse({
  happenings,
  cluster,
  fromMs,
  toMs,
  madeAtMs,
  cut,
  start,
  end,
}: Incident): ExportResponse {
  const { trails, changes, occurrences, notes } = happenings;
  return {
    cluster,
    fromMs,
    toMs,
    madeAtMs,
    cut,
    start,
    end,
    summary: summarize(happenings, fromMs, toMs).map(({ text }) => text),
    problems: problemsIn(happenings, fromMs, toMs),
    trails,
    changes: [...changes],
    events: foldMoveOccurrences(occurrences),
    notes: [...notes],
  };
}

/** Returns one CSV row per entry. The `data` column contains the full record as JSON. */
function csvOfEntries({ happenings, fromMs, toMs, cut }: Incident): Csv {
  const rows = chronicle(happenings, fromMs, toMs).map((entry) => [
    timeCell(entry.atMs),
    timeCell(entry.untilMs),
    entry.source,
    entry.kind,
    entry.member,
    entry.text,
    entry.evidence,
    dataOf(entry),
  ]);
  // No change in the range records the start of these problems.
  const earlierRows = problemsIn(happenings, fromMs, toMs)
    .filter((period) => period.fromMs !== null && period.fromMs < fromMs)
    .map((period) => [
      timeCell(period.fromMs),
      timeCell(period.toMs),
      'problem',
      period.kind,
      period.member,
      period.text,
      period.detail,
      JSON.stringify(period),
    ]);
  const truncationRow = [
    timeCell(fromMs),
    null,
    'rollcall',
    'cut',
    null,
    'older entries omitted: too many to export',
    null,
    null,
  ];
  return {
    header: ['at', 'until', 'source', 'kind', 'member', 'what', 'evidence', 'data'],
    rows: [...(cut ? [truncationRow] : []), ...earlierRows, ...rows],
  };
}

const dataOf = ({ item }: ChronicleEntry): string => JSON.stringify(item);

/**
 * Returns a name such as `rollcall-prod-20261120T0300Z-20261120T0330Z.md`, using only characters that never
 * need escaping.
 */
function fileName(cluster: string, { fromMs, toMs }: Range, format: Format): string {
  const name = cluster.replaceAll(/[^\w.-]+/g, '-').slice(0, 60);
  const formatTime = (atMs: number): string =>
    `${new Date(atMs).toISOString().slice(0, 16).replaceAll(/[-:]/g, '')}Z`;
  return `rollcall-${name}-${formatTime(fromMs)}-${formatTime(toMs)}.${format}`;
}

/** Links to the dashboard pages for the range, based on the request's host. */
function linksTo(
  request: FastifyRequest,
  root: string,
  cluster: string,
  { fromMs, toMs }: Range,
): Incident['links'] {
  const secure = request.headers['x-forwarded-proto'] === 'https' || request.protocol === 'https';
  const base = `${secure ? 'https' : 'http'}://${request.host}${root}/clusters/${encodeURIComponent(cluster)}`;
  const [from, to] = [formatRfc3339(fromMs), formatRfc3339(toMs)];
  return [
    { label: 'Timeline for this range', url: `${base}/timeline?from=${from}&to=${to}` },
    { label: 'Cluster at the start of the range', url: `${base}?at=${from}` },
    { label: 'Cluster at the end of the range', url: `${base}?at=${to}` },
  ];
}
