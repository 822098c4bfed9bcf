/** `/api/clusters/:cluster/export` and `/review`: the history of a time range or of one incident. */

import type { FastifyBaseLogger, FastifyInstance, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import { readClusterActivity } from '#core/cluster/activity.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import { formatRfc3339 } from '#core/domain/text/rfc3339.ts';
import { catchStoreErrors, unwrap } from '#core/history/read/store-reads.ts';
import type { HistoryStore } from '#core/history/store.ts';
import type { Digests } from '#core/http/digests.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { historyUnavailable } from '#core/http/request/at.ts';
import { resolveCluster } from '#core/http/request/cluster.ts';
import { SingleParam, quoted } from '#core/http/request/query.ts';
import { type Range, parseRangeParams } from '#core/http/request/range.ts';
import { parseZoneParam } from '#core/http/request/zone.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { ApiError } from '#core/wire/api.ts';
import type { IncidentResponse } from '#core/wire/incident.ts';
import { ReviewResponse } from '#core/wire/review.ts';
import { readCapacityGrowth } from './capacity-growth.ts';
import { collectExportData } from './collect.ts';
import { type Format, WRITERS, toReviewResponse } from './formats.ts';
import { readLeadUp } from './lead-up/charts.ts';
import { readIncidentChanges } from './lead-up/incident-changes.ts';
import { readIncidentScope } from './moments.ts';
import { chooseRangeChanges } from './range-changes.ts';
import { readClusterIncident } from './read-incident.ts';
import type { Report } from './report-data.ts';
import { ExportResponse } from './wire/export.ts';

const ScopeQuery = z.object({ from: SingleParam, to: SingleParam, incident: SingleParam, zone: SingleParam });
const ExportQuery = z.extend(ScopeQuery, { format: SingleParam });

const SCOPE_DESCRIPTION =
  'The `from` and `to` parameters (RFC 3339) select up to 400 days; the default is the last day. The `incident` parameter selects one incident instead. The `zone` parameter is the IANA time zone of the summary, by default the `timeZone` setting.';

const CONTENT_TYPES: Readonly<Record<Format, string>> = {
  md: 'text/markdown; charset=utf-8',
  csv: 'text/csv; charset=utf-8',
  json: 'application/json; charset=utf-8',
};

export type ExportRoutesDeps = {
  clusters: Clusters;
  store: HistoryStore;
  digests: Digests;
  /** The base path of the public URL. */
  root: string;
  timeZone: string;
  log: FastifyBaseLogger;
  now(): number;
};

/** What a report covers. */
type Scope = Pick<Report, 'fromMs' | 'toMs' | 'incident' | 'moments' | 'visibility'>;

type Rejection = { status: 400 | 404 | 503; body: ApiError };
const ERRORS = { 400: ApiError, 404: ApiError, 503: ApiError };

export function registerExport(app: FastifyInstance, deps: ExportRoutesDeps): void {
  app.get(
    '/api/clusters/:cluster/export',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['history'],
        summary: 'Export the history of a time range or an incident as a file',
        description:
          `${SCOPE_DESCRIPTION} The \`format\` parameter is \`md\` (the default), \`csv\` or \`json\`. ` +
          'The tables of the Markdown report show the time zone in addition to UTC.',
        querystring: ExportQuery,
        response: { 200: FILE, ...ERRORS },
      },
    },
    async (request, reply) => {
      const { format = 'md' } = ExportQuery.parse(request.query);
      if (format !== 'md' && format !== 'csv' && format !== 'json') {
        const message = `The format ${quoted(format)} is not supported.`;
        return reply.code(400).send(apiError('bad-format', message, 'Use md, csv or json.'));
      }
      const report = await loadReport(request, deps, {
        hasChart: format === 'md',
        hasFigures: format === 'md',
      });
      if (!report.ok) return reply.code(report.error.status).send(report.error.body);
      const name = fileName(report.value.cluster.key, report.value, format);
      return reply
        .header('cache-control', 'no-store')
        .header('content-disposition', `attachment; filename="${name}"`)
        .type(CONTENT_TYPES[format])
        .send(Buffer.from(await WRITERS[format](report.value)));
    },
  );
  app.get(
    '/api/clusters/:cluster/review',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['history'],
        summary: 'Get the summary and impact of a time range or an incident',
        description: SCOPE_DESCRIPTION,
        querystring: ScopeQuery,
        response: { 200: ReviewResponse, ...ERRORS },
      },
    },
    async (request, reply) => {
      const report = await loadReport(request, deps, { hasChart: true, listsEvents: false });
      if (!report.ok) return reply.code(report.error.status).send(report.error.body);
      return reply.header('cache-control', 'no-store').send(await toReviewResponse(report.value));
    },
  );
}

async function loadReport(
  request: FastifyRequest,
  deps: ExportRoutesDeps,
  {
    hasChart,
    hasFigures = false,
    listsEvents = true,
  }: { hasChart: boolean; hasFigures?: boolean; listsEvents?: boolean },
): Promise<Result<Report, Rejection>> {
  const { signal } = request;
  const { zone: named = deps.timeZone } = ScopeQuery.parse(request.query);
  const parsed = parseZoneParam(named);
  if (!parsed.ok) return err({ status: 400, body: parsed.error });
  const zone = parsed.value;
  const cluster = resolveCluster(request, deps.clusters);
  if (!cluster.ok) return err({ status: 404, body: cluster.error });
  const { key, view } = cluster.value;
  const nowMs = deps.now();
  const scope = await resolveScope(request, cluster.value, nowMs, deps);
  if (!scope.ok) return scope;
  const { fromMs, toMs, incident } = scope.value;
  const range = { fromMs, toMs };
  const { snapshot } = view();
  const situation = incident?.endedAtMs === null ? situationOf(snapshot, nowMs) : null;
  const collected = await collectExportData(cluster.value, deps.store, range, nowMs, incident, {
    situation,
    hasChart,
    listsEvents,
    signal,
  });
  if (!collected.ok) return err({ status: 503, body: historyUnavailable(collected.error) });
  const [account] = collected.value.findings.accounts;
  const problems = account ? [...account.open, ...account.ended] : [];
  const [{ history }, watch] = [cluster.value, cluster.value.monitoring()?.watch];
  const changes =
    incident && hasChart
      ? await catchStoreErrors(() => readIncidentChanges(history, incident, { toMs, zone, problems, watch }))
      : null;
  if (changes?.ok === false) return err({ status: 503, body: historyUnavailable(changes.error) });
  const rootUrl = originFor(request) + deps.root;
  const endMs = Math.min(toMs, nowMs);
  const listed = hasFigures
    ? await catchStoreErrors(() => readClusterActivity(cluster.value, { fromMs, toMs: endMs, atMs: endMs }))
    : null;
  if (listed?.ok === false) return err({ status: 503, body: historyUnavailable(listed.error) });
  const overview =
    hasFigures && incident === null && fromMs < endMs
      ? await catchStoreErrors(async () => ({
          digest: await unwrap(
            deps.digests({ clusters: [cluster.value], lengthMs: endMs - fromMs, toMs: endMs }),
          ),
          capacity: await readCapacityGrowth(history, { fromMs, toMs: endMs }),
          rootUrl,
        }))
      : null;
  if (overview?.ok === false) return err({ status: 503, body: historyUnavailable(overview.error) });
  return ok({
    ...(overview && { overview: overview.value }),
    ...scope.value,
    ...collected.value,
    ...changes?.value,
    ...(listed && { rangeChanges: chooseRangeChanges(listed.value.entries, changes?.value.laterChanges) }),
    ...(incident &&
      hasFigures && { leadUp: await readLeadUp(cluster.value, deps.store, incident, 'fit', nowMs) }),
    zone,
    cluster: snapshot.cluster,
    rollCallIntervalMs: snapshot.rollCallIntervalMs,
    probeIntervalMs: snapshot.probeIntervalMs,
    links: linksTo(rootUrl, key, scope.value, nowMs),
    madeAtMs: nowMs,
  });
}

async function resolveScope(
  request: FastifyRequest,
  cluster: Cluster,
  nowMs: number,
  deps: ExportRoutesDeps,
): Promise<Result<Scope, Rejection>> {
  const { incident: id, from, to } = ScopeQuery.parse(request.query);
  if (id === undefined) {
    const range = parseRangeParams({ from, to }, nowMs);
    return range.ok ? ok({ ...range.value, incident: null }) : err({ status: 400, body: range.error });
  }
  if (from !== undefined || to !== undefined) {
    const body = apiError(
      'bad-range',
      'An incident has its own time range.',
      'Use either incident, or from and to.',
    );
    return err({ status: 400, body });
  }
  const read = await resolveIncident(request, cluster, id, deps);
  if (!read.ok) return read;
  const incident = read.value;
  const scope = await catchStoreErrors(() =>
    readIncidentScope(cluster.history, incident, nowMs, request.signal),
  );
  return scope.ok
    ? ok({ ...scope.value, incident })
    : err({ status: 503, body: historyUnavailable(scope.error) });
}

export async function resolveIncident(
  request: FastifyRequest,
  { key: cluster, view }: Cluster,
  id: string,
  deps: ExportRoutesDeps,
): Promise<Result<IncidentResponse, Rejection>> {
  const read = await readClusterIncident(deps, cluster, id, viewerOf(request));
  if (!read.ok) return err({ status: 503, body: historyUnavailable(read.error) });
  const incident = read.value;
  const { snapshot } = view();
  if (incident === null && (snapshot.incident?.id === id || snapshot.recording.state === 'failing')) {
    const message = `the incident has not been stored (${snapshot.recording.reason ?? 'the write is pending'})`;
    return err({ status: 503, body: historyUnavailable({ kind: 'failed', message }) });
  }
  if (incident === null) {
    const message = `The cluster ${quoted(cluster)} has no incident ${quoted(id)}.`;
    return err({
      status: 404,
      body: apiError('unknown-incident', message, 'See /api/incidents for the IDs.'),
    });
  }
  return ok(incident);
}

const FILE = {
  description: 'The exported file',
  content: {
    'text/markdown': { schema: z.string() },
    'text/csv': { schema: z.string() },
    'application/json': { schema: ExportResponse },
  },
};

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

/** A reverse proxy may replace the Host header or drop its port, so `publicUrl` wins unless both are intact. */
function originFor({
  headers,
  protocol,
  host,
  hostname,
  port,
  server: { publicOrigin },
}: FastifyRequest): string {
  if (publicOrigin !== null && (port === null || hostname !== new URL(publicOrigin).hostname))
    return publicOrigin;
  const secure = headers['x-forwarded-proto'] === 'https' || protocol === 'https';
  return `${secure ? 'https' : 'http'}://${host}`;
}

/** Links to the dashboard pages for the range. */
function linksTo(
  origin: string,
  cluster: string,
  { fromMs, toMs, incident, moments }: Scope,
  nowMs: number,
): Report['links'] {
  const base = `${origin}/clusters/${encodeURIComponent(cluster)}`;
  const dashboard = (when: string, atMs: number | null): Report['links'] =>
    atMs === null
      ? []
      : [{ label: `Dashboard ${when}`, url: `${base}?at=${formatRfc3339(Math.min(atMs, nowMs))}` }];
  const timeline = {
    label: 'Timeline for this range',
    url: `${base}/timeline?from=${formatRfc3339(fromMs)}&to=${formatRfc3339(toMs)}`,
  };
  if (incident === null || moments === undefined)
    return [
      timeline,
      ...dashboard('at the start of the range', fromMs),
      ...dashboard('at the end of the range', toMs),
    ];
  return [
    { label: 'Incident page', url: `${origin}/incidents/${encodeURIComponent(incident.id)}` },
    timeline,
    ...dashboard('before the incident', moments.beforeAtMs),
    ...dashboard('during the incident', moments.duringAtMs),
    ...dashboard('after the incident', moments.afterAtMs),
  ];
}
