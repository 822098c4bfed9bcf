import type { Cluster } from '#core/cluster/cluster.ts';
import type { Feature } from '#core/http/feature.ts';
import { type AnalysisCache, createAnalysisCache } from './analysis-cache.ts';
import { resilienceGauges } from './gauges.ts';
import { registerResilience } from './routes.ts';

export const resilienceFeature: Feature = (app, deps) => {
  const caches = new WeakMap<Cluster, AnalysisCache>();
  const cacheOf = (cluster: Cluster): AnalysisCache => {
    const cache = caches.get(cluster) ?? createAnalysisCache(cluster, deps.now);
    caches.set(cluster, cache);
    return cache;
  };
  registerResilience(app, deps, cacheOf);
  deps.gauges.push(...resilienceGauges(deps.clusters, cacheOf));
};
