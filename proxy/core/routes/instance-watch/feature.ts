import type { Feature } from '#core/http/feature.ts';
import { createWatchChoices } from './choices.ts';
import { registerWatchRoute } from './routes.ts';

export const instanceWatchFeature: Feature = (app, deps) => {
  const choices = createWatchChoices(deps);
  registerWatchRoute(app, { ...deps, choices });
  deps.peers?.listen('records', choices.load);
  const stopListening = deps.clusters.listen((key) => {
    const cluster = deps.clusters.get(key);
    if (cluster !== undefined) choices.follow(cluster);
  });
  return {
    start: choices.load,
    stop() {
      stopListening();
      choices.stop();
    },
  };
};
