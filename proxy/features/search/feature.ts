import type { Feature } from '#core/http/feature.ts';
import { registerSearch } from './routes.ts';

export const searchFeature: Feature = (app, { clusters, store }) => {
  registerSearch(app, clusters, store);
};
