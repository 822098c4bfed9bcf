import type { Feature } from '../../http/feature.ts';
import { startAlerts } from './alerts.ts';
import { registerAlerts } from './routes.ts';
import { send } from './send.ts';
import { startSharedAlerts } from './shared-alerts.ts';

export const alertsFeature: Feature = async (app, { config, clusters, store, peers, log, now }) => {
  const deps = { settings: config.alerts, publicUrl: config.publicUrl, clusters, store, send, log, now };
  const alerts = await (peers === null ? startAlerts(deps) : startSharedAlerts(deps, peers));
  registerAlerts(app, { alerts, clusters: clusters.keys, now });
  return { stop: alerts.stop };
};
