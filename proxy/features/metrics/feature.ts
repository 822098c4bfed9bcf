import type { Feature } from '../../http/feature.ts';
import { registerMetrics } from './routes.ts';

export const metricsFeature: Feature = (app, deps) => {
  registerMetrics(app, deps);
};
