/** Serves live cluster data, or historical data if the request has `?at=`. */

import type { FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import type { StoreFailure } from '#core/history/store.ts';
import type { Result } from '#core/util/result.ts';
import type { ApiError } from '#core/wire/api.ts';
import { cacheControlFor, historyUnavailable, parseAtParam } from './at.ts';
import { resolveCluster } from './cluster.ts';
import { jsonBody, sendWithEtag } from './conditional.ts';
import { SingleParam } from './query.ts';

export const AtQuery = z.object({ at: SingleParam });

/** Each reader returns undefined if the resource does not exist. */
export type LiveOrHistoricalReaders<T> = {
  /** Returns null if the data is not in memory. The current state is then read from history. */
  live(cluster: Cluster, nowMs: number): T | undefined | null | Promise<T | undefined | null>;
  past(cluster: Cluster, atMs: number, nowMs: number): Promise<Result<T | undefined, StoreFailure>>;
  /** The error for a 404 response. */
  unknown?(cluster: Cluster): ApiError;
};

export async function sendLiveOrHistorical<T>(
  request: FastifyRequest,
  reply: FastifyReply,
  { clusters, now }: { clusters: Clusters; now(): number },
  { live, past, unknown }: LiveOrHistoricalReaders<T>,
): Promise<FastifyReply> {
  const cluster = resolveCluster(request, clusters);
  if (!cluster.ok) return reply.code(404).send(cluster.error);
  const nowMs = now();
  const requestedAt = parseAtParam(AtQuery.parse(request.query).at, nowMs);
  if (!requestedAt.ok) return reply.code(400).send(requestedAt.error);
  const sendNotFound = (): FastifyReply => reply.code(404).send(unknown?.(cluster.value));
  const present = requestedAt.value === null ? await live(cluster.value, nowMs) : null;
  if (present === undefined) return sendNotFound();
  if (present !== null) return sendWithEtag(request, reply, jsonBody(present));
  const atMs = requestedAt.value ?? nowMs;
  const found = await past(cluster.value, atMs, nowMs);
  if (!found.ok) return reply.code(503).send(historyUnavailable(found.error));
  if (found.value === undefined) return sendNotFound();
  return sendWithEtag(request, reply, jsonBody(found.value, cacheControlFor(atMs, nowMs)));
}
