import type { Cluster } from '#core/cluster/cluster.ts';
import type { Feature } from '#core/http/feature.ts';
import { type AnalysisCache, analysisCacheOf } from './analysis-cache.ts';
import { resilienceGauges } from './gauges.ts';
import { registerResilience } from './routes.ts';

export const resilienceFeature: Feature = (app, deps) => {
  const cacheOf = (cluster: Cluster): AnalysisCache => analysisCacheOf(cluster, deps.now);
  registerResilience(app, deps, cacheOf);
  deps.gauges.push(...resilienceGauges(deps.clusters, cacheOf));
};
