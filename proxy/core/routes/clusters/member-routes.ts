/**
 * The routes under `/api/clusters/:cluster/members/:member`: member details that are not in the snapshot, now
 * or at an earlier time.
 */

import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import * as z from 'zod/mini';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { unknownMember } from '#core/http/plugins/errors.ts';
import {
  AtQuery,
  type LiveOrHistoricalReaders,
  sendLiveOrHistorical,
} from '#core/http/request/live-or-historical.ts';
import { SingleParam, rejectUnknownParams } from '#core/http/request/query.ts';
import { ApiError } from '#core/wire/api.ts';
import { HardwareResponse, InstancesResponse, MemberDetail } from '#core/wire/detail.ts';
import { Series, SeriesRange } from '#core/wire/series.ts';
import { recentSeries } from './recent-series.ts';
import { withWatched } from './with-watched.ts';

export type MemberRoutesDeps = { clusters: Clusters; now(): number };

const MemberParams = z.object({ cluster: z.string(), member: z.string() });
const SeriesQuery = z.object({ range: z._default(SeriesRange, 'hour'), at: SingleParam });

/** Functions that read one member's live or historical data. */
type MemberReaders<T> = {
  live(cluster: Cluster, member: string): ReturnType<LiveOrHistoricalReaders<T>['live']>;
  past(past: HistoryReader, member: string, atMs: number): ReturnType<LiveOrHistoricalReaders<T>['past']>;
};

export function registerMembers(app: FastifyInstance, { clusters, now }: MemberRoutesDeps): void {
  const base = '/api/clusters/:cluster/members/:member';
  const startedAtMs = now();
  const options = <T extends z.ZodMiniType>(
    summary: string,
    respond: T,
    querystring: z.ZodMiniObject = AtQuery,
  ) => ({
    config: { access: 'viewer', compress: true } as const,
    schema: {
      tags: ['members'],
      summary: `${summary}, now or at an earlier time`,
      params: MemberParams,
      querystring,
      response: { 200: respond, 304: z.null(), 400: ApiError, 404: ApiError, 503: ApiError },
    },
    preValidation: rejectUnknownParams(querystring),
  });

  const respond = <T>(
    request: FastifyRequest,
    reply: FastifyReply,
    read: MemberReaders<T>,
  ): Promise<FastifyReply> => {
    const { member } = MemberParams.parse(request.params);
    return sendLiveOrHistorical<T>(
      request,
      reply,
      { clusters, now },
      {
        live: (cluster) => read.live(cluster, member),
        past: (cluster, atMs) => read.past(cluster.history, member, atMs),
        unknown: ({ key }) => unknownMember(member, key),
      },
    );
  };

  app.get(
    base,
    options('Get the server information, load, memory and storage pools of a member', MemberDetail),
    (request, reply) =>
      respond(request, reply, {
        live: ({ members }, member) => members.detail(member),
        past: (past, member, atMs) => past.detail(member, atMs),
      }),
  );
  app.get(
    `${base}/hardware`,
    options('Get the hardware of a member from GET /1.0/resources', HardwareResponse),
    (request, reply) =>
      respond(request, reply, {
        live: ({ members }, member) => members.hardware(member),
        past: (past, member, atMs) => past.hardware(member, atMs),
      }),
  );
  app.get(
    `${base}/instances`,
    options('List the instances on a member, without their configuration and devices', InstancesResponse),
    (request, reply) =>
      respond(request, reply, {
        live(cluster, member) {
          const list = cluster.members.instancesOn(member);
          return list && withWatched(cluster, list);
        },
        past: (past, member, atMs) => past.instances(member, atMs),
      }),
  );
  app.get(
    `${base}/series`,
    options(
      'Get the latency, load, memory and storage of a member over an hour, a day, a week or 30 days',
      Series,
      SeriesQuery,
    ),
    (request, reply) => {
      const { range } = SeriesQuery.parse(request.query);
      return respond(request, reply, {
        live: (cluster, member) =>
          range === 'hour' || range === 'day'
            ? recentSeries(cluster, startedAtMs, member, range, now())
            : null,
        past: (past, member, atMs) => past.series(member, range, atMs),
      });
    },
  );
}
