/** `/healthz` and `/readyz`: liveness and readiness checks for supervisors and load balancers. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { canSeeCluster } from '#core/auth/viewer.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { isFresh } from '#core/domain/freshness.ts';
import { failureLabel } from '#core/domain/members/member-status.ts';
import { formatDuration } from '#core/domain/text/duration.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

const Healthy = z.object({ status: z.literal('ok') });
const Unready = z.object({ status: z.literal('unready'), reasons: z.array(z.string()) });

export function registerHealth(
  app: FastifyInstance,
  { clusters, now }: { clusters: Clusters; now(): number },
): void {
  app.get(
    '/healthz',
    {
      config: { access: 'public' },
      schema: { tags: ['health'], summary: 'Check that the process is running', response: { 200: Healthy } },
    },
    (_request, reply) => reply.header('cache-control', 'no-store').send({ status: 'ok' }),
  );
  app.get(
    '/readyz',
    {
      config: { access: 'public' },
      schema: {
        tags: ['health'],
        summary: 'Check that the data of every cluster is up to date',
        description:
          'Returns 503 if a member list has not been read yet or is older than three poll intervals. The `reasons` field covers only clusters that the caller can access.',
        response: { 200: Healthy, 503: Unready },
      },
    },
    ({ viewer }, reply) => {
      void reply.header('cache-control', 'no-store');
      const reasons = clusters.all().flatMap(({ key, view }) => {
        const reason = notReadyReason(key, view().snapshot, now());
        return reason === null ? [] : { key, reason };
      });
      if (reasons.length > 0) {
        const visible = reasons.filter(({ key }) => viewer !== null && canSeeCluster(viewer.clusters, key));
        return reply.code(503).send({ status: 'unready', reasons: visible.map(({ reason }) => reason) });
      }
      return reply.send({ status: 'ok' });
    },
  );
}

function notReadyReason(key: string, snapshot: ClusterSnapshot, nowMs: number): string | null {
  const { members } = snapshot.parts;
  if (isFresh(members, snapshot, nowMs)) return null;
  const why = members.failure === null ? '' : ` (${failureLabel(members.failure.kind)})`;
  if (members.observedAtMs === null) return `${key}: the member list has not been read yet${why}`;
  return `${key}: the member list is ${formatDuration(nowMs - members.observedAtMs)} old${why}`;
}
