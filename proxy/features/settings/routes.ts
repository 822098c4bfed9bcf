import type { FastifyInstance } from 'fastify';
import { viewerOf } from '../../http/plugins/authorize.ts';
import { sees } from '../../auth/viewer.ts';
import { SettingsAnswer } from '../../wire/settings.ts';

export function registerSettings(app: FastifyInstance, tell: () => SettingsAnswer): void {
  app.get(
    '/api/settings',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['settings'],
        summary: 'Get the configuration of clusters, access, history and the service',
        description: 'Requires the operator role. Returns the active configuration without secrets.',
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
