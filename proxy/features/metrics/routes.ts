/** `/metrics`: the metrics of all clusters in the Prometheus text format. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import { listVisibleClusters } from '#core/auth/viewer.ts';
import type { FeatureDeps } from '#core/http/feature.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { writeMetrics } from './write.ts';

const TEXT = {
  description: 'The metrics',
  content: { 'text/plain': { schema: z.string() }, 'application/openmetrics-text': { schema: z.string() } },
};

export function registerMetrics(
  app: FastifyInstance,
  { clusters, gauges, version, now }: Pick<FeatureDeps, 'clusters' | 'gauges' | 'version' | 'now'>,
): void {
  app.get(
    '/metrics',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['health'],
        summary: 'Get the Prometheus metrics of all clusters',
        description:
          'Uses the Prometheus text format, or OpenMetrics if the Accept header requests it. Unknown and stale values are omitted.',
        response: { 200: TEXT },
      },
    },
    async (request, reply) => {
      const viewer = viewerOf(request);
      const { type, text } = await writeMetrics(listVisibleClusters(clusters, viewer.clusters), {
        gauges: gauges.map((gauge) => ({ ...gauge, samples: gauge.collect(viewer) })),
        version,
        nowMs: now(),
        isOpenMetrics: request.headers.accept?.includes('application/openmetrics-text') === true,
      });
      return reply.header('cache-control', 'no-store').type(type).send(Buffer.from(text));
    },
  );
}
