/** The shared handler for paginated lists of a cluster's history. */

import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Clusters } from '#core/cluster/clusters.ts';
import type { Csv } from '#core/domain/text/csv.ts';
import type { HistoryReader, RangeQuery } from '#core/history/history.ts';
import type { Page, ParsedRows, StoreResult } from '#core/history/store.ts';
import { resolveCluster } from '#core/http/request/cluster.ts';
import { parseListParams, sendReadError, sendPage } from '#core/http/request/list.ts';

export type HistoryRoutesDeps = { clusters: Clusters; now(): number };

/** Defines how to read a list and format it as JSON or CSV. */
type HistoryList<Kind, T> = {
  kinds: readonly Kind[];
  read(
    past: HistoryReader,
    query: RangeQuery & { kinds: Kind[] | undefined },
  ): StoreResult<Page<T> & ParsedRows<T>>;
  json(items: T[], page: { fromMs: number; toMs: number; next: string | null; unreadable: number }): unknown;
  csv(items: readonly T[]): Csv;
};

export async function sendHistoryList<Kind extends string, T>(
  request: FastifyRequest,
  reply: FastifyReply,
  { clusters, now }: HistoryRoutesDeps,
  list: HistoryList<Kind, T>,
): Promise<FastifyReply> {
  const cluster = resolveCluster(request, clusters);
  if (!cluster.ok) return reply.code(404).send(cluster.error);
  const nowMs = now();
  const parsed = parseListParams(request, list.kinds, nowMs);
  if (!parsed.ok) return reply.code(400).send(parsed.error);
  const { format, ...query } = parsed.value;
  const result = await list.read(cluster.value.history, query);
  if (!result.ok) return sendReadError(reply, result.error);
  const { items, next, unreadable } = result.value;
  const { fromMs, toMs } = query;
  return sendPage(
    request,
    reply,
    { fromMs, toMs, format, next, nowMs },
    {
      json: () => list.json(items, { fromMs, toMs, next, unreadable: unreadable.length }),
      csv: () => list.csv(items),
    },
  );
}
