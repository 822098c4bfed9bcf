import type { FastifyInstance } from 'fastify';
import type { Viewer } from '#core/auth/viewer.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { type ReloadProblem, SettingsResponse } from '#core/wire/settings.ts';
import { visibleProblem } from './reload-gauges.ts';

export function registerSettings(
  app: FastifyInstance,
  getReloadProblem: () => ReloadProblem | null,
  getSettings: (viewer: Viewer) => Promise<SettingsResponse>,
): void {
  app.get(
    '/api/settings',
    {
      config: { access: 'operator' },
      schema: {
        tags: ['settings'],
        summary: 'Get the configuration of clusters, access, history and the service',
        description: 'Requires the operator role. Returns the active configuration without secrets.',
        response: { 200: SettingsResponse },
      },
    },
    async (request, reply) => {
      const viewer = viewerOf(request);
      const settings = await getSettings(viewer);
      const reloadProblem = visibleProblem(getReloadProblem(), viewer);
      return reply.header('cache-control', 'no-store').send({
        ...settings,
        ...(reloadProblem && { reloadProblem }),
      });
    },
  );
}
