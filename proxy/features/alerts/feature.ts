import { measureClockJumps } from '../../core/util/monotonic-clock.ts';
import type { Feature } from '../../core/http/feature.ts';
import { startAlerting } from './alerting.ts';
import { channelGauges } from './gauges.ts';
import { registerIncidents } from './incident-routes.ts';
import { registerAlerts } from './routes.ts';
import { resendOpenAlerts, send } from './send.ts';

export const alertsFeature: Feature = async (app, deps) => {
  const { config, peers, gauges } = deps;
  const { alerts: settings, publicUrl, timeZone } = config;
  const { channels } = settings;
  const alerting = await startAlerting({
    ...deps,
    settings,
    publicUrl,
    timeZone,
    send,
    resend: resendOpenAlerts,
    clockJumpMs: measureClockJumps(deps.now),
  });
  peers?.listen('records', alerting.refresh);
  peers?.onRoleChange((isActive) => void alerting.setActive(isActive));
  registerAlerts(app, { ...deps, alerting, channels });
  registerIncidents(app, { ...deps, alerting, channels });
  gauges.push(...channelGauges(alerting, channels));
  return { ...(peers === null && { start: () => alerting.setActive(true) }), stop: alerting.stop };
};
