/** `/api/incidents`: lists, reads and acknowledges incidents. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { visibleChannels } from '#core/auth/channel-access.ts';
import { type Viewer, canSeeCluster } from '#core/auth/viewer.ts';
import { withPastTitle } from '#core/domain/summary/incident-impact.ts';
import { parseRfc3339 } from '#core/domain/text/rfc3339.ts';
import type { StoreResult } from '#core/history/store.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError, unknownCluster } from '#core/http/plugins/errors.ts';
import { historyUnavailable } from '#core/http/request/at.ts';
import { ClusterParams, resolveCluster } from '#core/http/request/cluster.ts';
import { jsonBody, sendWithEtag } from '#core/http/request/conditional.ts';
import { parseLimit, sendReadError } from '#core/http/request/list.ts';
import { type ApiResult, MultiParam, SingleParam, quoted, valuesOf } from '#core/http/request/query.ts';
import { err, ok } from '#core/util/result.ts';
import { IncidentWithAccount } from '#core/wire/account.ts';
import { ApiError } from '#core/wire/api.ts';
import {
  AcknowledgmentDraft,
  IncidentResponse,
  IncidentsResponse,
  LastIncident,
  Severity,
} from '#core/wire/incident.ts';
import { EarlierIncidents } from '#core/wire/lead-up.ts';
import { type EarlierSources, readEarlierIncidents } from './earlier-incidents.ts';
import type { DeriveImpact } from './impact/derive.ts';
import { type ImpactSources, listWithImpact, searchIncidents } from './impact/search.ts';
import type { IncidentsQuery } from './incident-queries.ts';
import type { AlertRoutesDeps } from './routes.ts';
import { CSRF_NOTE, saveFailed } from './write-errors.ts';

const Params = z.object({ id: z.string() });
const ListQuery = z.object({
  cluster: MultiParam,
  severity: MultiParam,
  state: z.optional(z.enum(['open', 'resolved'])),
  q: SingleParam,
  impact: z.optional(z.enum(['true', 'false'])),
  total: z.optional(z.enum(['true', 'false'])),
  from: SingleParam,
  to: SingleParam,
  limit: SingleParam,
  cursor: SingleParam,
});
/** Large enough for the longest comment in multibyte characters. */
const BODY_LIMIT = 4096;

export function registerIncidents(
  app: FastifyInstance,
  deps: AlertRoutesDeps & ImpactSources & EarlierSources & { derive: DeriveImpact },
): void {
  const { alerting, channels, clusters, audit, incidents } = deps;

  const list = (
    query: IncidentsQuery,
    { q = '', impact }: z.infer<typeof ListQuery>,
    signal: AbortSignal,
  ): StoreResult<IncidentsResponse> => {
    if (q.trim() !== '') return searchIncidents(deps, query, q.trim(), signal);
    return impact === 'true' ? listWithImpact(deps, query) : incidents.list(query);
  };

  const listWithTotal: typeof list = async (query, params, signal) => {
    const page = await list(query, params, signal);
    if (!page.ok) return page;
    const { items, next } = page.value;
    if (next === null) return ok({ items, next, total: items.length });
    const rest = await list(
      { ...query, cursor: next, limit: Infinity },
      { ...params, impact: 'false' },
      signal,
    );
    return rest.ok ? ok({ items, next, total: items.length + rest.value.items.length }) : rest;
  };

  /** Returns null if the incident does not exist or the user cannot see its cluster. */
  const readVisible = async (id: string, viewer: Viewer): StoreResult<IncidentResponse | null> => {
    // PostgreSQL rejects a NUL character in a query.
    const found = /\p{Cc}/u.test(id) ? ok(null) : await alerting.incidents.get(id);
    if (!found.ok || found.value === null) return found;
    if (!canSeeCluster(viewer.clusters, found.value.cluster)) return ok(null);
    const seesAll = viewer.role === 'operator' && viewer.clusters === 'all';
    const names = new Set<string | null>(visibleChannels(channels, viewer).map(({ name }) => name));
    const deliveries = found.value.deliveries.map((delivery) =>
      seesAll || names.has(delivery.channel) ? delivery : { ...delivery, channel: null, error: null },
    );
    return ok({ ...found.value, deliveries });
  };

  /** An open incident is in memory, so it has an account even while the store is unavailable. */
  const withAccount = async (incident: IncidentResponse): Promise<IncidentWithAccount> => {
    const current = alerting.accountOf(incident.id);
    if (current !== undefined) return { ...incident, account: current };
    const derived = await deps.derive(incident);
    if (!derived.ok) return incident;
    const { impact, account } = derived.value;
    return account === null ? incident : { ...withPastTitle(incident, impact.pastTitle), account };
  };

  app.get(
    '/api/incidents',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['alerts'],
        summary: 'List incidents: open ones first, then newest first',
        description:
          'The `from` and `to` parameters (RFC 3339) select the incidents that overlap the range. `severity` is the highest severity that an incident reached. `q` is part of the name of an affected member or instance. `q` and `impact=true` add `impact` and `row` to each incident. Pass `next` as `cursor` to get the next page. `total=true` adds the number of incidents on this page and all later ones.',
        querystring: ListQuery,
        response: { 200: IncidentsResponse, 304: z.null(), 400: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const visible = clusters.keys().filter((key) => canSeeCluster(viewerOf(request).clusters, key));
      const params = ListQuery.parse(request.query);
      const query = parseListQuery(params, visible);
      if (!query.ok) return reply.code(400).send(query.error);
      const page = await (params.total === 'true' ? listWithTotal : list)(
        query.value,
        params,
        request.signal,
      );
      return page.ok ? sendWithEtag(request, reply, jsonBody(page.value)) : sendReadError(reply, page.error);
    },
  );

  app.get(
    '/api/clusters/:cluster/last-incident',
    {
      config: { access: 'display' },
      schema: {
        tags: ['alerts'],
        summary: 'Get the time at which the latest resolved incident of a cluster ended',
        params: ClusterParams,
        response: { 200: LastIncident, 304: z.null(), 404: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const last = await incidents.lastEnd(cluster.value.key);
      if (!last.ok) return sendReadError(reply, last.error);
      return sendWithEtag(request, reply, jsonBody({ endedAtMs: last.value }));
    },
  );

  app.get(
    '/api/incidents/:id',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['alerts'],
        summary: 'Get an incident with its account, problems, history and notifications',
        description:
          'The `channel` and `error` of a delivery are null unless the caller can see that channel.',
        response: { 200: IncidentWithAccount, 304: z.null(), 404: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const found = await readVisible(Params.parse(request.params).id, viewerOf(request));
      if (!found.ok) return reply.code(503).send(historyUnavailable(found.error));
      if (found.value === null) return reply.code(404).send(UNKNOWN_INCIDENT);
      return sendWithEtag(request, reply, jsonBody(await withAccount(found.value)));
    },
  );

  app.get(
    '/api/incidents/:id/earlier',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['alerts'],
        summary: 'List up to five earlier incidents with the same subject, newest first',
        description:
          '`subjects` is what the incident is about, without the instances that it took down. Each item is from the same cluster and shares at least one subject. `noteCount` is the number of notes that overlap it.',
        response: { 200: EarlierIncidents, 304: z.null(), 404: ApiError, 503: ApiError },
      },
    },
    async (request, reply) => {
      const found = await readVisible(Params.parse(request.params).id, viewerOf(request));
      if (!found.ok) return reply.code(503).send(historyUnavailable(found.error));
      if (found.value === null) return reply.code(404).send(UNKNOWN_INCIDENT);
      const earlier = await readEarlierIncidents(deps, found.value, request.signal);
      if (!earlier.ok) return reply.code(503).send(historyUnavailable(earlier.error));
      return sendWithEtag(request, reply, jsonBody(earlier.value));
    },
  );

  app.post(
    '/api/incidents/:id/acknowledge',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['alerts'],
        summary: 'Acknowledge an open incident',
        description: `For operators. Stops the reminders and shows who is working on the incident. If someone else has acknowledged it, theirs stays in the response. Neither that nor a repetition sends a notification. Returns 409 if the incident is resolved.${CSRF_NOTE}`,
        body: AcknowledgmentDraft,
        response: { 200: IncidentResponse, 400: ApiError, 404: ApiError, 409: ApiError, 503: ApiError },
      },
      bodyLimit: BODY_LIMIT,
    },
    async (request, reply) => {
      const viewer = viewerOf(request);
      const comment = (AcknowledgmentDraft.parse(request.body).comment ?? '').trim().toWellFormed();
      const loaded = await alerting.refresh();
      const found = loaded.ok ? await readVisible(Params.parse(request.params).id, viewer) : loaded;
      if (!found.ok) return reply.code(503).send(saveFailed('The acknowledgment', found.error));
      if (found.value === null) return reply.code(404).send(UNKNOWN_INCIDENT);
      const { id, cluster, endedAtMs } = found.value;
      if (endedAtMs !== null) return reply.code(409).send(RESOLVED);
      const acknowledgment = { atMs: deps.now(), by: viewer.name, comment };
      const written = await alerting.acknowledge(id, acknowledgment);
      if (!written.ok) return reply.code(503).send(saveFailed('The acknowledgment', written.error));
      const detail = `incident ${id} of ${cluster}${comment === '' ? '' : `: ${comment}`}`;
      audit.add('incident-acknowledged', viewer, request.raw, detail);
      const updated = await readVisible(id, viewer);
      return reply.send((updated.ok ? updated.value : null) ?? { ...found.value, acknowledgment });
    },
  );
}

function parseListQuery(query: z.infer<typeof ListQuery>, visible: string[]): ApiResult<IncidentsQuery> {
  const clusters = valuesOf(query.cluster);
  const unknown = clusters.find((key) => !visible.includes(key));
  if (unknown !== undefined) return err(unknownCluster(unknown, visible));
  const severities = z.array(Severity).safeParse(valuesOf(query.severity));
  if (!severities.success)
    return err(apiError('bad-severity', 'The severity is not valid.', `Use ${Severity.options.join(', ')}.`));
  const [from, to, limit] = [
    parseTime('from', query.from),
    parseTime('to', query.to),
    parseLimit(query.limit),
  ];
  if (!from.ok) return from;
  if (!to.ok) return to;
  if (!limit.ok) return limit;
  if ((from.value ?? -Infinity) >= (to.value ?? Infinity))
    return err(apiError('bad-range', 'The range ends before it begins.', '"from" must be before "to".'));
  return ok({
    clusters: clusters.length === 0 ? visible : clusters,
    severities: severities.data,
    fromMs: from.value,
    toMs: to.value,
    state: query.state,
    limit: limit.value,
    cursor: query.cursor,
  });
}

function parseTime(name: string, text: string | undefined): ApiResult<number | undefined> {
  if (text === undefined) return ok(undefined);
  const atMs = parseRfc3339(text);
  if (atMs !== null) return ok(atMs);
  const remedy = 'Use RFC 3339 with a time zone, such as 2026-11-20T03:12:07Z.';
  return err(apiError('bad-range', `${name} is ${quoted(text)}, which is not a valid time.`, remedy));
}

const UNKNOWN_INCIDENT = apiError('unknown-incident', 'There is no such incident.');
const RESOLVED = apiError('incident-resolved', 'The incident is already resolved.');
