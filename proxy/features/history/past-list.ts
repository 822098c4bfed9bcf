/** The shared handler for paginated lists of a cluster's history. */
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Page, Rows, Stored } from '../../history/store.ts';
import type { Csv } from '../../domain/csv.ts';
import { listAsked, refuseRead, sendPage } from '../../http/request/list.ts';
import { clusterAsked } from '../../http/request/cluster.ts';
import type { Past, RangeQuery } from '../../history/history.ts';
import type { Clusters } from '../../cluster/clusters.ts';

export type PastRoutesDeps = { clusters: Clusters; now(): number };

/** Defines how to read a list and format it as JSON or CSV. */
type PastList<Kind, T> = {
  kinds: readonly Kind[];
  read(past: Past, query: RangeQuery & { kinds: Kind[] | undefined }): Stored<Page<T> & Rows<T>>;
  json(items: T[], page: { fromMs: number; toMs: number; next: string | null; unreadable: number }): unknown;
  csv(items: readonly T[]): Csv;
};

export async function answerList<Kind extends string, T>(
  request: FastifyRequest,
  reply: FastifyReply,
  { clusters, now }: PastRoutesDeps,
  list: PastList<Kind, T>,
): Promise<FastifyReply> {
  const cluster = clusterAsked(request, clusters);
  if (!cluster.ok) return reply.code(404).send(cluster.error);
  const nowMs = now();
  const asked = listAsked(request, list.kinds, nowMs);
  if (!asked.ok) return reply.code(400).send(asked.error);
  const { format, ...query } = asked.value;
  const found = await list.read(cluster.value.past, query);
  if (!found.ok) return refuseRead(reply, found.error);
  const { items, next, unreadable } = found.value;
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
