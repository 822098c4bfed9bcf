/** `/api/settings`: how this Rollcall is set up, for operators. */
import type { FastifyInstance } from 'fastify';
import { viewerOf } from '../../http/plugins/authorize.ts';
import { sees } from '../../auth/viewer.ts';
import { SettingsAnswer } from '../../wire/settings.ts';

/** `tell`: what the proxy runs with at present. */
export function registerSettings(app: FastifyInstance, tell: () => SettingsAnswer): void {
  app.get(
    '/api/settings',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['settings'],
        summary: 'The settings of this Rollcall: clusters, access, history, program',
        description: 'For operators. What it runs with, and no secret of it.',
        response: { 200: SettingsAnswer },
      },
    },
    (request, reply) => {
      const told = tell();
      const { clusters } = viewerOf(request);
      return reply
        .header('cache-control', 'no-store')
        .send({ ...told, clusters: told.clusters.filter(({ key }) => sees(clusters, key)) });
    },
  );
}
