import type { Digests } from '#core/http/digests.ts';
import type { Feature } from '#core/http/feature.ts';
import { registerLeadUp } from './lead-up/routes.ts';
import { registerExport } from './routes.ts';

export const exportFeature: Feature<{ digests: Digests }> = (
  app,
  { clusters, store, access, config, log, now, digests },
) => {
  const deps = { clusters, store, digests, root: access.root, timeZone: config.timeZone, log, now };
  registerExport(app, deps);
  registerLeadUp(app, deps);
};
