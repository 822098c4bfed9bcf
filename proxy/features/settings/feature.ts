import { visibleChannels } from '#core/auth/channel-access.ts';
import { canSeeCluster } from '#core/auth/viewer.ts';
import { namesOf } from '#core/cluster/cluster-names.ts';
import type { ClusterConfig } from '#core/config/config.ts';
import { unmatchedFilters, unmatchedPatterns } from '#core/domain/unmatched-names.ts';
import { type StoreLocation, bytesOnDisk, formatLocation } from '#core/history/location/location.ts';
import type { Feature } from '#core/http/feature.ts';
import type { ActionsRights } from '#core/wire/settings.ts';
import { createRightsCache, readRights } from './actions-rights.ts';
import { reloadGauges } from './reload-gauges.ts';
import { registerSettings } from './routes.ts';
import { type RuntimeState, buildSettingsResponse, fingerprintOf } from './settings-response.ts';
import { createUsedBytesReader } from './used-bytes.ts';

export const settingsFeature: Feature = (app, deps) => {
  const { config, clusters, clusterConfigs, storeLocation, tls, version, startedAtMs, now } = deps;
  deps.gauges.push(...reloadGauges(deps.reloadProblem));
  const cachedRights = createRightsCache(now);
  const readUsedBytes = createUsedBytesReader(deps.store, now);
  const rightsOf = async ({ key, actions }: ClusterConfig): Promise<ActionsRights | null> => {
    const actor = clusters.get(key)?.actor() ?? null;
    if (actions === undefined || actor === null) return null;
    const fingerprint = fingerprintOf(actions);
    return cachedRights(key, fingerprint, () => readRights(actor, fingerprint, now));
  };
  registerSettings(app, deps.reloadProblem, async (viewer) => {
    const visible = clusterConfigs().filter(({ key }) => canSeeCluster(viewer.clusters, key));
    const [rights, usedBytes] = await Promise.all([Promise.all(visible.map(rightsOf)), readUsedBytes()]);
    const address = app.server.address();
    const settings = buildSettingsResponse(config, {
      version,
      startedAtMs,
      nowMs: now(),
      clusters: visible.flatMap((cluster, index) => {
        const view = clusters.get(cluster.key)?.view();
        return view === undefined ? [] : { cluster, snapshot: view.snapshot, rights: rights[index] ?? null };
      }),
      pair: tls?.currentCertificate() ?? null,
      port: typeof address === 'string' ? null : (address?.port ?? null),
      file: storeLocation === null ? null : describeStore(storeLocation),
    });
    const names = clusters.all().map(namesOf);
    const unmatchedNames = [
      ...visible.flatMap(({ key, name, monitoring }) =>
        names
          .filter((each) => each.key === key)
          .flatMap((each) => unmatchedPatterns(monitoring?.watch, each))
          .map((what) => `${what} of ${name}`),
      ),
      ...visibleChannels(config.alerts.channels, viewer).flatMap((each) => unmatchedFilters(each, names)),
    ];
    const record = { ...settings.record, ...(usedBytes !== null && { usedBytes }) };
    return { ...settings, record, ...(unmatchedNames.length > 0 && { unmatchedNames }) };
  });
};

const describeStore = (location: StoreLocation): RuntimeState['file'] => ({
  path: formatLocation(location),
  bytes: typeof location === 'string' ? bytesOnDisk(location) : null,
});
