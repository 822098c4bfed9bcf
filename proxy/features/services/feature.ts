import type { Feature } from '#core/http/feature.ts';
import { registerServices } from './routes.ts';

export const servicesFeature: Feature = (app, deps) => {
  registerServices(app, deps);
};
