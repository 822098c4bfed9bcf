import type { Feature } from '#core/http/feature.ts';
import { createDismissals } from './dismissals.ts';
import { registerDismissRoutes } from './routes.ts';

export const instanceProblemsFeature: Feature = (app, deps) => {
  const dismissals = createDismissals(deps);
  registerDismissRoutes(app, { ...deps, dismissals });
  deps.peers?.listen('records', dismissals.load);
  return { start: dismissals.load, stop: dismissals.stop };
};
