/** `/api/clusters/:cluster/instances`: all instances of a cluster, now or at an earlier time. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { Authenticator } from '#core/auth/authenticator.ts';
import { clientNetworkOf } from '#core/auth/client-address.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { MAX_USER_TERMS, isUserKey } from '#core/domain/instances/user-filter.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import { ClusterParams, resolveCluster } from '#core/http/request/cluster.ts';
import { jsonBody, sendWithEtag } from '#core/http/request/conditional.ts';
import { AtQuery, sendLiveOrHistorical } from '#core/http/request/live-or-historical.ts';
import { rejectUnknownParams } from '#core/http/request/query.ts';
import { ApiError } from '#core/wire/api.ts';
import { InstancesResponse } from '#core/wire/detail.ts';
import { InstanceMatches } from '#core/wire/instance-matches.ts';
import { InstanceStates } from '#core/wire/instance-states.ts';
import { MAX_VALUES_PER_MINUTE, createGuessLimit } from './guess-limit.ts';
import { withWatched } from './with-watched.ts';

const MatchQuery = z.object({ filter: z.optional(z.union([z.string(), z.array(z.string())])) });

/** It does not quote the filter, which may contain a secret. */
const BAD_FILTER = apiError(
  'bad-filter',
  `The filter must have 1 to ${MAX_USER_TERMS} terms of the form user.KEY=VALUE.`,
  'Send each term as a "filter" parameter, such as filter=user.team%3Dbilling.',
);

const TOO_MANY_VALUES = apiError(
  'too-many-attempts',
  `You have filtered by ${MAX_VALUES_PER_MINUTE} different user.* values within a minute.`,
  'Try again in a minute.',
);

const isUserTerm = (term: string): boolean =>
  term.includes('=') && isUserKey(term.slice(0, term.indexOf('=')));

export function registerInstances(
  app: FastifyInstance,
  { clusters, access, now }: { clusters: Clusters; access: Authenticator; now(): number },
): void {
  const waitBeforeGuess = createGuessLimit(now);
  app.get(
    '/api/clusters/:cluster/instances',
    {
      config: { access: 'viewer', compress: true },
      schema: {
        tags: ['clusters'],
        summary: 'List the instances of a cluster, now or at an earlier time',
        description:
          'Sorted by project and name, without the `config` and `devices` fields. The `location` field is the member that hosts the instance.',
        params: ClusterParams,
        querystring: AtQuery,
        response: { 200: InstancesResponse, 304: z.null(), 400: ApiError, 404: ApiError, 503: ApiError },
      },
      preValidation: rejectUnknownParams(AtQuery),
    },
    (request, reply) =>
      sendLiveOrHistorical(
        request,
        reply,
        { clusters, now },
        {
          live: (cluster) => withWatched(cluster, cluster.members.allInstances()),
          past: ({ history }, atMs) => history.allInstances(atMs),
        },
      ),
  );

  app.get(
    '/api/clusters/:cluster/instance-matches',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['clusters'],
        summary: 'List the instances whose user.* keys currently have the given values',
        description:
          'Each `filter` is `user.KEY=VALUE`. An instance must have all of them, directly or from a profile. Only whole values match, and case matters.',
        params: ClusterParams,
        querystring: MatchQuery,
        response: { 200: InstanceMatches, 400: ApiError, 404: ApiError, 429: ApiError },
      },
      preValidation: rejectUnknownParams(MatchQuery),
    },
    (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      const terms = [MatchQuery.parse(request.query).filter ?? []].flat();
      if (terms.length === 0 || terms.length > MAX_USER_TERMS || !terms.every(isUserTerm))
        return reply.code(400).send(BAD_FILTER);
      // Counting by user keeps a second session or address from raising the limit.
      const { by, name } = viewerOf(request);
      const client = `${by} ${name ?? clientNetworkOf(access.clientOf(request.raw).address)}`;
      const waitMs = waitBeforeGuess(client, terms);
      if (waitMs > 0)
        return reply
          .code(429)
          .header('retry-after', Math.ceil(waitMs / 1000))
          .send(TOO_MANY_VALUES);
      const { members, userKeys, view } = cluster.value;
      const byResult = Map.groupBy(members.instances.lastKnown(), userKeys().matcher(terms));
      const idsOf = (result: true | null): string[] => byResult.get(result)?.map(instanceId).toSorted() ?? [];
      const part = view().snapshot.rings.instances;
      return reply
        .header('cache-control', 'no-store')
        .send({ part, matches: idsOf(true), unknown: idsOf(null) } satisfies InstanceMatches);
    },
  );

  app.get(
    '/api/clusters/:cluster/instance-states',
    {
      config: { access: 'display', compress: true },
      schema: {
        tags: ['clusters'],
        summary: 'List the name, member and current status of each instance',
        params: ClusterParams,
        response: { 200: InstanceStates, 304: z.null(), 404: ApiError },
      },
    },
    (request, reply) => {
      const cluster = resolveCluster(request, clusters);
      if (!cluster.ok) return reply.code(404).send(cluster.error);
      // Parsing removes the fields that a display link may not read.
      const states = InstanceStates.parse(cluster.value.members.allInstances());
      return sendWithEtag(request, reply, jsonBody(states));
    },
  );
}
