/** `/metrics`: the numbers of all clusters for Prometheus, and for whatever reads its format. */
import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { Clusters } from '../../cluster/clusters.ts';
import { viewerOf } from '../../http/plugins/authorize.ts';
import { clustersSeen } from '../../auth/viewer.ts';
import { writeMetrics } from './write.ts';

const TEXT = {
  description: 'The numbers',
  content: { 'text/plain': { schema: z.string() }, 'application/openmetrics-text': { schema: z.string() } },
};

export function registerMetrics(
  app: FastifyInstance,
  { clusters, version, now }: { clusters: Clusters; version: string; now(): number },
): void {
  app.get(
    '/metrics',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['health'],
        summary: 'The numbers of all clusters, for Prometheus',
        description:
          'In the format of Prometheus, or of OpenMetrics where that is asked for. What is not known now is left out.',
        response: { 200: TEXT },
      },
    },
    async (request, reply) => {
      const { type, text } = await writeMetrics(clustersSeen(clusters, viewerOf(request).clusters), {
        version,
        nowMs: now(),
        isOpenMetrics: request.headers.accept?.includes('application/openmetrics-text') === true,
      });
      return reply.header('cache-control', 'no-store').type(type).send(Buffer.from(text));
    },
  );
}
