/** `/api/changes`: the changes in all clusters, newest first. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { listVisibleClusters } from '#core/auth/viewer.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError, unknownCluster } from '#core/http/plugins/errors.ts';
import {
  LIST_RESPONSES,
  ListQuery,
  csvOr,
  parseListParams,
  sendReadError,
  sendPage,
} from '#core/http/request/list.ts';
import {
  type ApiResult,
  MultiParam,
  SingleParam,
  rejectUnknownParams,
  quoted,
  valuesOf,
} from '#core/http/request/query.ts';
import { err, ok } from '#core/util/result.ts';
import { ChangeKind } from '#core/wire/change.ts';
import { AllChangesResponse } from '#core/wire/history.ts';
import { Level } from '#core/wire/verdict.ts';
import { allChanges } from './all-changes.ts';
import { CHANGE_COLUMNS, cellsOfChange } from './changes-routes.ts';
import type { HistoryRoutesDeps } from './history-list.ts';

const Query = z.extend(ListQuery, { cluster: MultiParam, label: SingleParam, level: SingleParam });

export function registerAllChanges(app: FastifyInstance, { clusters, now }: HistoryRoutesDeps): void {
  app.get(
    '/api/changes',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['history'],
        summary: 'List the changes in all clusters within a time range, newest first',
        description:
          'Each change includes its cluster key. Filter clusters with the `cluster` or `label` parameter (a label such as site:vienna). ' +
          `The \`level\` parameter selects transitions to that cluster status: ${Level.options.join(', ')}.`,
        querystring: Query,
        response: { 200: csvOr(AllChangesResponse), ...LIST_RESPONSES },
      },
      preValidation: rejectUnknownParams(Query),
    },
    async (request, reply) => {
      const { cluster, label, level } = Query.parse(request.query);
      const visible = listVisibleClusters(clusters, viewerOf(request).clusters);
      const keys = valuesOf(cluster);
      const unknown = keys.find((key) => !visible.some((each) => each.key === key));
      if (unknown !== undefined) {
        return reply.code(404).send(
          unknownCluster(
            unknown,
            visible.map(({ key }) => key),
          ),
        );
      }
      const nowMs = now();
      const parsed = parseListParams(request, ChangeKind.options, nowMs);
      if (!parsed.ok) return reply.code(400).send(parsed.error);
      const atLevel = parseLevel(level);
      if (!atLevel.ok) return reply.code(400).send(atLevel.error);
      const labelFilter = parseLabel(label);
      if (!labelFilter.ok) return reply.code(400).send(labelFilter.error);
      const selected = visible.filter(
        (each) => (keys.length === 0 || keys.includes(each.key)) && labelFilter.value(each),
      );
      const { format, ...query } = parsed.value;
      const result = await allChanges(selected, query, atLevel.value);
      if (!result.ok) return sendReadError(reply, result.error);
      const { changes, next, unreadable } = result.value;
      const { fromMs, toMs } = query;
      return sendPage(
        request,
        reply,
        { fromMs, toMs, format, next, nowMs },
        {
          json: (): AllChangesResponse => ({ fromMs, toMs, next, unreadable, changes }),
          csv: () => ({
            header: ['cluster', ...CHANGE_COLUMNS],
            rows: changes.map((change) => [change.cluster, ...cellsOfChange(change)]),
          }),
        },
      );
    },
  );
}

/** Returns null if there is no level filter. */
function parseLevel(text: string | undefined): ApiResult<Level | null> {
  if (text === undefined) return ok(null);
  const level = Level.options.find((known) => known === text);
  if (level !== undefined) return ok(level);
  return err(
    apiError('unknown-level', `There is no level ${quoted(text)}.`, `Use ${Level.options.join(', ')}.`),
  );
}

/** Returns a predicate that matches clusters with the label. */
function parseLabel(text: string | undefined): ApiResult<(cluster: Cluster) => boolean> {
  if (text === undefined) return ok(() => true);
  const [, name, value] = /^([^:]+):(.+)$/s.exec(text) ?? [];
  if (name !== undefined)
    return ok(({ labels }) => new Map(Object.entries(labels() ?? {})).get(name) === value);
  return err(
    apiError('bad-label', `${quoted(text)} is not a valid label.`, 'Use NAME:VALUE, such as site:vienna.'),
  );
}
