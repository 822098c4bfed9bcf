import type { Feature } from '../../http/feature.ts';
import { createActions } from './actions.ts';
import { registerActions } from './routes.ts';

export const actionsFeature: Feature = (app, deps) => {
  const actions = createActions(deps);
  registerActions(app, { ...deps, actions });
  return { start: actions.startTracking, stop: actions.stop };
};
