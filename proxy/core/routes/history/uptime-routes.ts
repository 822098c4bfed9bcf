/** `/api/clusters/:cluster/uptime`: the cluster's availability over the last 1, 30 and 90 days. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { Cluster } from '#core/cluster/cluster.ts';
import { availability, lowerBoundOf } from '#core/domain/summary/availability.ts';
import { DAY_MS } from '#core/domain/time.ts';
import type { StoreFailure } from '#core/history/store.ts';
import { NO_HISTORY } from '#core/http/request/at.ts';
import { AtQuery, sendLiveOrHistorical } from '#core/http/request/live-or-historical.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { ApiError } from '#core/wire/api.ts';
import { Uptime } from '#core/wire/uptime.ts';
import type { HistoryRoutesDeps } from './history-list.ts';

const DAYS = [1, 30, 90];
const MAX_DAYS = 90;
/**
 * Reading 90 days is expensive and every cluster page requests it, so cache the result. The TTL is also
 * limited to a fraction of the recorded time, because percentages change quickly in a short history.
 */
const CACHE_TTL_MS = 60_000;
const CACHE_TTL_FRACTION = 0.01;

type UptimeResult = Promise<Result<Uptime, StoreFailure>>;

export function registerUptime(app: FastifyInstance, { clusters, now }: HistoryRoutesDeps): void {
  const cache = new WeakMap<Cluster, { atMs: number; result: UptimeResult }>();
  const uptimeOf = (cluster: Cluster, atMs: number, nowMs: number): UptimeResult => {
    if (atMs !== nowMs) return uptimeAt(cluster, atMs, nowMs);
    const cached = cache.get(cluster);
    if (cached !== undefined && isCacheValid(cached.atMs, cluster, nowMs)) return cached.result;
    const result = uptimeAt(cluster, nowMs, nowMs).then((uptime) => {
      // Do not cache failures.
      if (!uptime.ok) cache.delete(cluster);
      return uptime;
    });
    cache.set(cluster, { atMs: nowMs, result });
    return result;
  };

  app.get(
    '/api/clusters/:cluster/uptime',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['history'],
        summary:
          'Get the uptime of the cluster and each member over 1, 30 and 90 days, now or at an earlier time',
        description:
          'The `up` field is the uptime as a fraction of the recorded time. The `recorded` field is the fraction of the range that has data.',
        querystring: AtQuery,
        response: { 200: Uptime, 304: z.null(), 503: ApiError },
      },
    },
    (request, reply) =>
      sendLiveOrHistorical(request, reply, { clusters, now }, { live: () => null, past: uptimeOf }),
  );
}

function isCacheValid(atMs: number, { view }: Cluster, nowMs: number): boolean {
  const recordedMs = nowMs - (view().snapshot.recording.firstMs ?? nowMs);
  return nowMs >= atMs && nowMs - atMs < Math.min(CACHE_TTL_MS, recordedMs * CACHE_TTL_FRACTION);
}

async function uptimeAt({ history }: Cluster, atMs: number, nowMs: number): UptimeResult {
  const statusHistory = await history.statusHistory(atMs - MAX_DAYS * DAY_MS, atMs, nowMs);
  if (!statusHistory.ok) return statusHistory;
  const { value } = statusHistory;
  if (value === undefined) return err(NO_HISTORY);
  return ok({
    nowMs: atMs,
    ranges: DAYS.map((days) => {
      const { cluster, members } = availability(value, atMs - days * DAY_MS, atMs);
      const upAtLeast = lowerBoundOf(cluster.availableMs, cluster.availableShare, cluster.unreachableMs);
      return {
        days,
        cluster: {
          up: cluster.availableShare,
          recorded: cluster.recordedShare,
          ...(upAtLeast !== undefined && { upAtLeast }),
        },
        members: Object.fromEntries(
          members.map(({ member, upShare, recordedShare, probe, unprovenMs }) => {
            const bound = lowerBoundOf(probe.answering, upShare, unprovenMs);
            return [
              member,
              { up: upShare, recorded: recordedShare, ...(bound !== undefined && { upAtLeast: bound }) },
            ];
          }),
        ),
      };
    }),
  });
}
