/** `/api/clusters/:cluster/export`: all that was recorded of a stretch of time, in one file to be kept. */
import { foldMoveOccurrences } from '../../domain/instance-events.ts';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import type { HistoryStore } from '../../history/store.ts';
import { apiError } from '../../http/plugins/errors.ts';
import { err, ok } from '../../result.ts';
import { ApiError } from '../../wire/api.ts';
import { type Entry, chronicle } from '../../domain/chronicle.ts';
import { ExportAnswer } from '../../wire/export.ts';
import { collect } from './collect.ts';
import { type Incident, incidentReport } from './report.ts';
import { summarise } from '../../domain/summary.ts';
import { zoneOf } from './zoned.ts';
import { historyUnavailable } from '../../http/request/at.ts';
import { type Csv, csvOf, timeCell } from '../../domain/csv.ts';
import { type Asked, One, quoted } from '../../http/request/query.ts';
import { type Range, rangeAsked } from '../../http/request/range.ts';
import { formatRfc3339 } from '../../http/request/rfc3339.ts';
import { clusterAsked } from '../../http/request/cluster.ts';
import type { Clusters } from '../../cluster/clusters.ts';

const ExportQuery = z.object({ from: One, to: One, format: One, zone: One });

const TYPES = {
  md: 'text/markdown; charset=utf-8',
  csv: 'text/csv; charset=utf-8',
  json: 'application/json; charset=utf-8',
} as const;
type Format = keyof typeof TYPES;

/** `root`: the path of their host below which browsers find us. */
export type ExportRoutesDeps = { clusters: Clusters; store: HistoryStore; root: string; now(): number };

export function registerExport(app: FastifyInstance, { clusters, store, root, now }: ExportRoutesDeps): void {
  app.get(
    '/api/clusters/:cluster/export',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['history'],
        summary: 'All that was recorded within a range of time, as a file',
        description:
          'Of the last day, or from and to (RFC 3339), at most 400 days. format: md (the default), csv or json. ' +
          'zone: an IANA time zone that the Markdown shows beside UTC.',
        querystring: ExportQuery,
        response: { 200: FILE, 400: ApiError, 404: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const cluster = clusterAsked(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const { key, view } = cluster.value;
      const nowMs = now();
      const asked = exportAsked(ExportQuery.parse(request.query), nowMs);
      if (!asked.ok) return reply.code(400).send(asked.error);
      const { format, zone, ...range } = asked.value;
      const found = await collect(cluster.value, store, range, nowMs);
      if (!found.ok) return reply.code(503).send(historyUnavailable(found.error));
      const { snapshot } = view();
      const incident: Incident = {
        ...range,
        ...found.value,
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
        .type(TYPES[format])
        .send(Buffer.from(WRITERS[format](incident)));
    },
  );
}

const FILE = {
  description: 'The file',
  content: {
    'text/markdown': { schema: z.string() },
    'text/csv': { schema: z.string() },
    'application/json': { schema: ExportAnswer },
  },
};

function exportAsked(
  { format = 'md', zone: named = 'UTC', ...ends }: z.infer<typeof ExportQuery>,
  nowMs: number,
): Asked<Range & { format: Format; zone: string }> {
  const range = rangeAsked(ends, nowMs);
  if (!range.ok) return range;
  if (format !== 'md' && format !== 'csv' && format !== 'json') {
    return err(apiError('bad-format', `There is no format ${quoted(format)} here.`, 'Use md, csv or json.'));
  }
  const zone = zoneOf(named);
  if (zone === null) {
    return err(
      apiError('bad-zone', `There is no time zone ${quoted(named)}.`, 'Write it like Europe/Berlin, or UTC.'),
    );
  }
  return ok({ ...range.value, format, zone });
}

const WRITERS: Readonly<Record<Format, (incident: Incident) => string>> = {
  md: incidentReport,
  csv: (incident) => csvOf(csvOfEntries(incident)),
  json: (incident) => `${JSON.stringify(answerOf(incident), null, 2)}\n`,
};

function answerOf({ happenings, cluster, fromMs, toMs, madeAtMs, cut, start, end }: Incident): ExportAnswer {
  const { trails, changes, occurrences, notes } = happenings;
  return {
    cluster,
    fromMs,
    toMs,
    madeAtMs,
    cut,
    start,
    end,
    summary: summarise(happenings, fromMs, toMs).map(({ text }) => text),
    trails,
    changes: [...changes],
    events: foldMoveOccurrences(occurrences),
    notes: [...notes],
  };
}

/** One row for each thing that happened; `data` is all there is of it, as JSON. */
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
  const left = [
    timeCell(fromMs),
    null,
    'rollcall',
    'cut',
    null,
    'older ones are left out: too many',
    null,
    null,
  ];
  return {
    header: ['at', 'until', 'source', 'kind', 'member', 'what', 'evidence', 'data'],
    rows: cut ? [left, ...rows] : rows,
  };
}

const dataOf = ({ item }: Entry): string => JSON.stringify(item);

/** `rollcall-prod-20261120T0300Z-20261120T0330Z.md`: nothing in it needs to be escaped anywhere. */
function fileName(cluster: string, { fromMs, toMs }: Range, format: Format): string {
  const name = cluster.replaceAll(/[^\w.-]+/g, '-').slice(0, 60);
  const moment = (atMs: number): string =>
    `${new Date(atMs).toISOString().slice(0, 16).replaceAll(/[-:]/g, '')}Z`;
  return `rollcall-${name}-${moment(fromMs)}-${moment(toMs)}.${format}`;
}

/** Pages that show the same, by the name that this request came by. */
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
    { label: 'The timeline of this range', url: `${base}/timeline?from=${from}&to=${to}` },
    { label: 'The cluster at its beginning', url: `${base}?at=${from}` },
    { label: 'The cluster at its end', url: `${base}?at=${to}` },
  ];
}
