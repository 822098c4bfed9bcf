/** `/api/changes`: the changes in all clusters, newest first. */
import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { viewerOf } from '../../http/plugins/authorize.ts';
import { apiError, unknownCluster } from '../../http/plugins/errors.ts';
import { LIST_REFUSALS, ListQuery, csvOr, listAsked, refuseRead, sendPage } from '../../http/request/list.ts';
import { type Asked, Many, One, knownOnly, quoted, valuesOf } from '../../http/request/query.ts';
import { clustersSeen } from '../../auth/viewer.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { err, ok } from '../../result.ts';
import { ChangeKind } from '../../wire/change.ts';
import { AllChangesAnswer } from '../../wire/history.ts';
import { Level } from '../../wire/verdict.ts';
import { allChanges } from './all-changes.ts';
import { CHANGE_COLUMNS, cellsOfChange } from './changes-routes.ts';
import type { PastRoutesDeps } from './past-list.ts';

const Query = z.extend(ListQuery, { cluster: Many, label: One, level: One });

export function registerAllChanges(app: FastifyInstance, { clusters, now }: PastRoutesDeps): void {
  app.get(
    '/api/changes',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['history'],
        summary: 'List the changes in all clusters within a time range, newest first',
        description:
          'Like the changes of one cluster, but each includes its cluster key. Filter clusters with cluster, or with label (such as site:vienna). ' +
          `level selects changes to that cluster status: ${Level.options.join(', ')}.`,
        querystring: Query,
        response: { 200: csvOr(AllChangesAnswer), ...LIST_REFUSALS },
      },
      preValidation: knownOnly(Query),
    },
    async (request, reply) => {
      const { cluster, label, level } = Query.parse(request.query);
      const seen = clustersSeen(clusters, viewerOf(request).clusters);
      const keys = valuesOf(cluster);
      const unknown = keys.find((key) => !seen.some((each) => each.key === key));
      if (unknown !== undefined) {
        return reply.code(404).send(
          unknownCluster(
            unknown,
            seen.map(({ key }) => key),
          ),
        );
      }
      const nowMs = now();
      const asked = listAsked(request, ChangeKind.options, nowMs);
      if (!asked.ok) return reply.code(400).send(asked.error);
      const atLevel = levelAsked(level);
      if (!atLevel.ok) return reply.code(400).send(atLevel.error);
      const labelled = labelAsked(label);
      if (!labelled.ok) return reply.code(400).send(labelled.error);
      const wanted = seen.filter(
        (each) => (keys.length === 0 || keys.includes(each.key)) && labelled.value(each),
      );
      const { format, ...query } = asked.value;
      const found = await allChanges(wanted, query, atLevel.value);
      if (!found.ok) return refuseRead(reply, found.error);
      const { changes, next, unreadable } = found.value;
      const { fromMs, toMs } = query;
      return sendPage(
        request,
        reply,
        { fromMs, toMs, format, next, nowMs },
        {
          json: (): AllChangesAnswer => ({ fromMs, toMs, next, unreadable, changes }),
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
function levelAsked(text: string | undefined): Asked<Level | null> {
  if (text === undefined) return ok(null);
  const level = Level.options.find((known) => known === text);
  if (level !== undefined) return ok(level);
  return err(
    apiError('unknown-level', `There is no level ${quoted(text)}.`, `Use ${Level.options.join(', ')}.`),
  );
}

/** Returns a predicate that matches clusters with the label. */
function labelAsked(text: string | undefined): Asked<(cluster: Cluster) => boolean> {
  if (text === undefined) return ok(() => true);
  const [, name, value] = /^([^:]+):(.+)$/s.exec(text) ?? [];
  if (name !== undefined)
    return ok(({ labels }) => new Map(Object.entries(labels() ?? {})).get(name) === value);
  return err(
    apiError('bad-label', `${quoted(text)} is not a valid label.`, 'Use NAME:VALUE, such as site:vienna.'),
  );
}
