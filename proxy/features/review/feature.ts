import type { Feature } from '#core/http/feature.ts';
import { registerLeadUp } from './lead-up/routes.ts';
import { registerExport } from './routes.ts';

export const exportFeature: Feature = (app, { clusters, store, access, config, log, now }) => {
  const deps = { clusters, store, root: access.root, timeZone: config.timeZone, log, now };
  registerExport(app, deps);
  registerLeadUp(app, deps);
};
