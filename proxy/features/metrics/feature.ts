import type { Feature } from '#core/http/feature.ts';
import { registerMetrics } from './routes.ts';

export const metricsFeature: Feature = (app, deps) => {
  registerMetrics(app, deps);
};
