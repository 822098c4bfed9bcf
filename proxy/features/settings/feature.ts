import { type StoreLocation, bytesOnDisk, formatLocation } from '../../history/location.ts';
import type { Feature } from '../../http/feature.ts';
import { reloadGauges } from './reload-gauges.ts';
import { registerSettings } from './routes.ts';
import { type RuntimeState, buildSettingsResponse } from './settings-response.ts';

export const settingsFeature: Feature = (app, deps) => {
  const { config, clusters, clusterConfigs, storeLocation, tls, version, startedAtMs, now } = deps;
  deps.gauges.push(...reloadGauges(deps.reloadProblem));
  registerSettings(app, deps.reloadProblem, () => {
    const address = app.server.address();
    return buildSettingsResponse(config, {
      version,
      startedAtMs,
      nowMs: now(),
      clusters: clusterConfigs().flatMap((cluster) => {
        const view = clusters.get(cluster.key)?.view();
        return view === undefined ? [] : { cluster, snapshot: view.snapshot };
      }),
      pair: tls?.currentCertificate() ?? null,
      port: typeof address === 'string' ? null : (address?.port ?? null),
      file: storeLocation === null ? null : describeStore(storeLocation),
    });
  });
};

const describeStore = (location: StoreLocation): RuntimeState['file'] => ({
  path: formatLocation(location),
  bytes: typeof location === 'string' ? bytesOnDisk(location) : null,
});
