import type { Feature } from '#core/http/feature.ts';
import type { Actions } from './actions.ts';
import { registerActions } from './routes.ts';

export const actionsFeature: Feature<{ actions: Actions }> = (app, deps) => {
  registerActions(app, deps);
  return { start: deps.actions.startTracking, stop: deps.actions.stop };
};
