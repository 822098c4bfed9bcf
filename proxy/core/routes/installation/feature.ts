import type { Feature } from '#core/http/feature.ts';
import { installationFor } from '#core/http/installation.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { Installation } from '#core/wire/installation.ts';

export const installationFeature: Feature = (app, deps) => {
  app.get(
    '/api/installation',
    {
      config: { access: 'viewer' },
      schema: {
        tags: ['settings'],
        summary: 'Get the command that runs Rollcall on its host, and whether you can add a cluster',
        response: { 200: Installation },
      },
    },
    (request, reply) =>
      reply.header('cache-control', 'no-store').send(installationFor(viewerOf(request), deps)),
  );
};
