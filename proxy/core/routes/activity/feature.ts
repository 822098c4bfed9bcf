/** `/api/activity`: who did what, and what failed. */

import type { FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import { listVisibleClusters } from '#core/auth/viewer.ts';
import { plainText } from '#core/domain/activity/entries/sentence.ts';
import { type Csv, timeCell } from '#core/domain/text/csv.ts';
import { formatRfc3339 } from '#core/domain/text/rfc3339.ts';
import { catchStoreErrors } from '#core/history/read/store-reads.ts';
import type { Feature } from '#core/http/feature.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError, unknownCluster } from '#core/http/plugins/errors.ts';
import { historyUnavailable, parseAtParam } from '#core/http/request/at.ts';
import {
  LIST_RESPONSES,
  ListQuery,
  badCursor,
  csvOr,
  parseListParams,
  sendPage,
} from '#core/http/request/list.ts';
import {
  type ApiResult,
  MultiParam,
  SingleParam,
  rejectUnknownParams,
  valuesOf,
} from '#core/http/request/query.ts';
import { parseZoneParam } from '#core/http/request/zone.ts';
import { err, ok } from '#core/util/result.ts';
import { ACTIVITY_KINDS } from '#core/wire/activity-kinds.ts';
import { ActivityResponse, type ActivityRow } from '#core/wire/activity.ts';
import { createReadQueue } from '../clusters/read-queue.ts';
import { type ActivityListQuery, type Position, listActivity } from './list.ts';

const Query = z.extend(ListQuery, {
  cluster: MultiParam,
  by: SingleParam,
  project: MultiParam,
  instance: SingleParam,
  except: MultiParam,
  row: SingleParam,
  unfold: z._default(z.enum(['none', 'groups', 'all']), 'none'),
  zone: SingleParam,
  at: SingleParam,
});

const UNLIMITED_ROUTINE = apiError(
  'bad-limit',
  'Routine entries cannot be listed all at once.',
  'Omit limit=all, and follow "next".',
);

const formatCursor = ({ atMs, id }: Position): string => `${atMs}_${id}`;

function parseCursor(cursor: string | undefined): ApiResult<Position | undefined> {
  const [, atMs, id] = /^(\d{1,15})_(.+)$/s.exec(cursor ?? '') ?? [];
  return id !== undefined
    ? ok({ atMs: Number(atMs), id })
    : cursor === undefined
      ? ok(undefined)
      : err(badCursor());
}

const only = (value: string | undefined): string[] | undefined => (value ? [value] : undefined);

function parseQuery(
  request: FastifyRequest,
  nowMs: number,
  defaultZone: string,
): ApiResult<ActivityListQuery & { format: 'json' | 'csv' }> {
  const {
    by,
    project,
    instance,
    except,
    row,
    unfold,
    zone: named,
    at,
    ...common
  } = Query.parse(request.query);
  const viewed = parseAtParam(at, nowMs);
  if (!viewed.ok) return viewed;
  const [atMs, isUnlimited] = [viewed.value, common.limit === 'all'];
  if (isUnlimited && (unfold === 'all' || row !== undefined)) return err(UNLIMITED_ROUTINE);
  const endMs = (atMs ?? nowMs) + 1;
  const given = {
    ...common,
    to: common.to ?? formatRfc3339(endMs),
    limit: isUnlimited ? undefined : common.limit,
  };
  const list = parseListParams(request, ACTIVITY_KINDS, nowMs, given);
  if (!list.ok) return list;
  const zone = parseZoneParam(named ?? defaultZone);
  if (!zone.ok) return zone;
  const { fromMs, toMs, member, text, kinds, limit, cursor, format } = list.value;
  const after = parseCursor(cursor);
  if (!after.ok) return after;
  const projects = valuesOf(project);
  return ok({
    fromMs,
    toMs: Math.max(fromMs, Math.min(toMs, endMs)),
    atMs,
    filter: {
      people: only(by),
      members: only(member),
      projects: projects.length === 0 ? undefined : projects,
      text,
    },
    instance: instance?.replace(/^default\//, ''),
    kinds,
    except: valuesOf(except),
    row,
    unfold,
    zone: zone.value,
    limit: isUnlimited ? Infinity : limit,
    after: after.value,
    format,
  });
}

const toCsv = (rows: readonly ActivityRow[]): Csv => ({
  header: [
    'at',
    'since',
    'cluster',
    'kind',
    'by',
    'action',
    'subjects',
    'projects',
    'members',
    'result',
    'text',
  ],
  rows: rows.map(
    ({ atMs, sinceMs = null, cluster, kind, by, action, subjects, projects, members, result, parts }) => [
      ...[timeCell(atMs), timeCell(sinceMs), cluster, kind, by, action],
      ...[subjects, projects, members].map((names) => names.join(' ')),
      result,
      plainText(parts),
    ],
  ),
});

export const activityFeature: Feature = (app, { clusters, config, now }) => {
  const queue = createReadQueue<Awaited<ReturnType<typeof listActivity>>>({ concurrency: 3, maxJobs: 120 });
  app.get(
    '/api/activity',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['history'],
        summary: 'List who did what and what failed within a time range, newest first',
        description:
          'Without `cluster`, it covers every cluster that the caller can see. The `from` and `to` parameters (RFC 3339) select up to 400 days; the default is the day before `at`. ' +
          `Values for \`kind\`: ${ACTIVITY_KINDS.join(', ')}. \`by\`, \`project\`, \`member\` and \`instance\` match whole names, and \`text\` matches parts of words. ` +
          'Equal actions share a row, and so does the routine work of a day in `zone`. `row` lists the entries of one row, and `unfold` those of many. `except` omits rows. ' +
          'The `limit` parameter accepts 1 to 1000, or `all` unless routine work is unfolded.',
        querystring: Query,
        response: { 200: csvOr(ActivityResponse), ...LIST_RESPONSES },
      },
      preValidation: rejectUnknownParams(Query),
    },
    async (request, reply) => {
      const visible = listVisibleClusters(clusters, viewerOf(request).clusters);
      const [keys, visibleKeys] = [
        valuesOf(Query.parse(request.query).cluster),
        visible.map(({ key }) => key),
      ];
      const unknown = keys.find((key) => !visibleKeys.includes(key));
      if (unknown !== undefined) return reply.code(404).send(unknownCluster(unknown, visibleKeys));
      const nowMs = now();
      const query = parseQuery(request, nowMs, config.timeZone);
      if (!query.ok) return reply.code(400).send(query.error);
      const chosen = visible.filter(({ key }) => keys.length === 0 || keys.includes(key));
      // Two users can ask the same, and see different clusters.
      const list = await queue(JSON.stringify([request.url, visibleKeys]), request.signal, (signal) =>
        catchStoreErrors(() => listActivity(chosen, { ...query.value, signal })),
      );
      if (!list.ok) return reply.code(503).send(historyUnavailable(list.error));
      const { historyError: message } = list.value;
      // A file cannot say that it is incomplete.
      if (message !== undefined && query.value.format === 'csv')
        return reply.code(503).send(historyUnavailable({ kind: 'failed', message }));
      const response = { ...list.value, next: list.value.next && formatCursor(list.value.next) };
      const { fromMs, toMs, next, rows } = response;
      // A later deletion makes a job of earlier entries, and a later start ends "still stopped".
      const page = { fromMs, toMs, next, format: query.value.format, nowMs: toMs };
      return sendPage(request, reply, page, {
        json: (): ActivityResponse => response,
        csv: () => toCsv(rows),
      });
    },
  );
};
