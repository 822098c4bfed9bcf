import { type Place, bytesOnDisk, nameOfPlace } from '../../history/place.ts';
import type { Feature } from '../../http/feature.ts';
import { registerSettings } from './routes.ts';
import { type Running, tellSettings } from './settings-answer.ts';

export const settingsFeature: Feature = (app, deps) => {
  const { config, clusters, clusterConfigs, storeLocation, tls, version, startedAtMs, now } = deps;
  registerSettings(app, () => {
    const address = app.server.address();
    return tellSettings(config, {
      version,
      startedAtMs,
      nowMs: now(),
      clusters: clusterConfigs().flatMap((cluster) => {
        const view = clusters.get(cluster.key)?.view();
        return view === undefined ? [] : { cluster, snapshot: view.snapshot };
      }),
      pair: tls?.presented() ?? null,
      port: typeof address === 'string' ? null : (address?.port ?? null),
      file: storeLocation === null ? null : describeStore(storeLocation),
    });
  });
};

const describeStore = (location: Place): Running['file'] => ({
  path: nameOfPlace(location),
  bytes: typeof location === 'string' ? bytesOnDisk(location) : null,
});
