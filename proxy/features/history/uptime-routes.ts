/** `/api/clusters/:cluster/uptime`: the cluster's availability over the last 1, 30 and 90 days. */
import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { Cluster } from '../../cluster/cluster.ts';
import { availability } from '../../domain/availability.ts';
import type { StoreFailure } from '../../history/store.ts';
import { type Result, err, ok } from '../../result.ts';
import { NOT_KEPT } from '../../http/request/at.ts';
import { AtQuery, answerNowOrThen } from '../../http/request/live-or-historical.ts';
import { ApiError } from '../../wire/api.ts';
import { Uptime } from '../../wire/uptime.ts';
import type { PastRoutesDeps } from './past-list.ts';
import { DAY_MS } from '../../domain/time.ts';

const DAYS = [1, 30, 90];
const LONGEST_DAYS = 90;
/**
 * Reading 90 days is expensive and every cluster page requests it, so cache the result. The TTL is also
 * limited to a fraction of the recorded time, because percentages change quickly in a short history.
 */
const GOOD_FOR_MS = 60_000;
const GOOD_FOR_PART = 0.01;

type Found = Promise<Result<Uptime, StoreFailure>>;

export function registerUptime(app: FastifyInstance, { clusters, now }: PastRoutesDeps): void {
  const made = new WeakMap<Cluster, { atMs: number; found: Found }>();
  const uptimeOf = (cluster: Cluster, atMs: number, nowMs: number): Found => {
    if (atMs !== nowMs) return uptimeAt(cluster, atMs, nowMs);
    const known = made.get(cluster);
    if (known !== undefined && isGood(known.atMs, cluster, nowMs)) return known.found;
    const found = uptimeAt(cluster, nowMs, nowMs).then((uptime) => {
      // Do not cache failures.
      if (!uptime.ok) made.delete(cluster);
      return uptime;
    });
    made.set(cluster, { atMs: nowMs, found });
    return found;
  };

  app.get(
    '/api/clusters/:cluster/uptime',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['history'],
        summary:
          'Get the uptime of the cluster and each member over 1, 30 and 90 days, now or at an earlier time',
        description:
          'up is a fraction of the recorded time. recorded is the fraction of the range that has data.',
        querystring: AtQuery,
        response: { 200: Uptime, 304: z.null(), 503: ApiError },
      },
    },
    (request, reply) =>
      answerNowOrThen(request, reply, { clusters, now }, { live: () => null, past: uptimeOf }),
  );
}

function isGood(atMs: number, { view }: Cluster, nowMs: number): boolean {
  const recordedMs = nowMs - (view().snapshot.recording.firstMs ?? nowMs);
  return nowMs >= atMs && nowMs - atMs < Math.min(GOOD_FOR_MS, recordedMs * GOOD_FOR_PART);
}

async function uptimeAt({ past }: Cluster, atMs: number, nowMs: number): Found {
  const trails = await past.trails(atMs - LONGEST_DAYS * DAY_MS, atMs, nowMs);
  if (!trails.ok) return trails;
  const { value } = trails;
  if (value === undefined) return err(NOT_KEPT);
  return ok({
    nowMs: atMs,
    ranges: DAYS.map((days) => {
      const { cluster, members } = availability(value, atMs - days * DAY_MS, atMs);
      return {
        days,
        cluster: { up: cluster.availableShare, recorded: cluster.recordedShare },
        members: Object.fromEntries(
          members.map(({ member, upShare, recordedShare }) => [
            member,
            { up: upShare, recorded: recordedShare },
          ]),
        ),
      };
    }),
  });
}
