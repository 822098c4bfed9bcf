/** The usage of a cluster or a member, and the storage of a member, by instance. */

import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { lengthOfRange } from '#core/domain/chart-range.ts';
import { DAY_MS } from '#core/domain/time.ts';
import type { BreakdownQuery } from '#core/history/read/breakdown/sources.ts';
import type { StorageQuery } from '#core/history/read/breakdown/storage.ts';
import type { StoreResult } from '#core/history/store.ts';
import { apiError, unknownMember } from '#core/http/plugins/errors.ts';
import { ClusterParams } from '#core/http/request/cluster.ts';
import { sendLiveOrHistorical } from '#core/http/request/live-or-historical.ts';
import { rejectUnknownParams } from '#core/http/request/query.ts';
import { ApiError } from '#core/wire/api.ts';
import { StorageBreakdown, UsageBreakdown } from '#core/wire/breakdown.ts';
import { ChartQuery, chartRangeOf } from './chart-range.ts';
import { createReadQueue } from './read-queue.ts';

const MemberParams = z.extend(ClusterParams, { member: z.string() });
const UsageQuery = z.extend(ChartQuery, { all: z.optional(z.enum(['true', 'false'])) });

type Breakdown = UsageBreakdown | StorageBreakdown | undefined;

const options = (
  summary: string,
  params: z.ZodMiniObject,
  querystring: z.ZodMiniObject,
  response: z.ZodMiniType,
) => ({
  config: { access: 'viewer', compress: true } as const,
  schema: {
    tags: [params === ClusterParams ? 'clusters' : 'members'],
    summary: `${summary} by instance, now or at an earlier time`,
    description:
      'The `range` can also be a number of minutes, such as `95m`. Returns 503 while too many are being read.',
    params,
    querystring,
    response: { 200: response, 304: z.null(), 400: ApiError, 404: ApiError, 503: ApiError },
  },
  preValidation: rejectUnknownParams(querystring),
});

/** History is up to two minutes behind the instance list, with which the breakdown must agree. */
function liveSizesOf({ members }: Cluster, member: string, nowMs: number): NonNullable<StorageQuery['live']> {
  const { value, stopped = [] } = members.usage.list(nowMs);
  const pools = members.detail(member)?.pools.value ?? [];
  return {
    sizes: [...(value ?? []), ...stopped, ...members.volumes.sizes()],
    usedBytes: new Map(pools.flatMap(({ name, space }) => (space === null ? [] : [[name, space.used]]))),
  };
}

export function registerBreakdowns(app: FastifyInstance, deps: { clusters: Clusters; now(): number }): void {
  // A long range holds the summaries of all its days in memory while it is read. Short ranges do not wait for those.
  const long = createReadQueue<Breakdown>({ concurrency: 1, maxJobs: 60 });
  const short = createReadQueue<Breakdown>({ concurrency: 3, maxJobs: 60 });

  function respond(
    request: FastifyRequest,
    reply: FastifyReply,
    member: string | null,
    read: (cluster: Cluster, query: BreakdownQuery) => StoreResult<Breakdown>,
  ): Promise<FastifyReply> {
    const range = chartRangeOf(request.query);
    const queue = lengthOfRange(range) > DAY_MS ? long : short;
    return sendLiveOrHistorical<Breakdown>(request, reply, deps, {
      live: () => null,
      past: (cluster, atMs) =>
        queue(request.url, request.signal, (signal) => read(cluster, { member, range, atMs, signal })),
      unknown: ({ key, members }) =>
        members.detail(member ?? '') === undefined
          ? unknownMember(member ?? '', key)
          : apiError(
              'unknown-member',
              `The history has no record of ${member} at that time.`,
              'Choose a later range.',
            ),
    });
  }
  const sendUsage = (
    request: FastifyRequest,
    reply: FastifyReply,
    member: string | null,
  ): Promise<FastifyReply> => {
    const all = UsageQuery.parse(request.query).all === 'true';
    return respond(request, reply, member, ({ history }, query) => history.usageBreakdown({ ...query, all }));
  };

  const base = '/api/clusters/:cluster';
  const usage = 'Get the CPU, memory, network and disk usage';
  app.get(
    `${base}/usage`,
    options(`${usage} of a cluster`, ClusterParams, UsageQuery, UsageBreakdown),
    (request, reply) => sendUsage(request, reply, null),
  );
  app.get(
    `${base}/members/:member/usage`,
    options(`${usage} of a member`, MemberParams, UsageQuery, UsageBreakdown),
    (request, reply) => sendUsage(request, reply, MemberParams.parse(request.params).member),
  );
  app.get(
    `${base}/members/:member/storage`,
    options(
      'Get the used space of the storage pools of a member',
      MemberParams,
      ChartQuery,
      StorageBreakdown,
    ),
    (request, reply) => {
      const [{ member }, { at }] = [MemberParams.parse(request.params), ChartQuery.parse(request.query)];
      return respond(request, reply, member, (cluster, query) => {
        const live = at === undefined && { live: liveSizesOf(cluster, member, query.atMs) };
        return cluster.history.storageBreakdown({ ...query, member, ...live });
      });
    },
  );
}
