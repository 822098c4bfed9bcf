import { createRecordParser } from '#core/history/read/record-parser.ts';
import type { Feature } from '#core/http/feature.ts';
import { measureClockJumps } from '#core/util/monotonic-clock.ts';
import { startAlerting } from './alerting.ts';
import { createDecisionLog } from './decision-log.ts';
import { createRecentEdits } from './edits/recent-edits.ts';
import { channelGauges } from './gauges.ts';
import { backfillImpacts } from './impact/backfill.ts';
import { createImpactDerivation } from './impact/derive.ts';
import { createImpactReader } from './impact/stored.ts';
import { registerIncidents } from './incident-routes.ts';
import { registerAlerts } from './routes.ts';
import { resendOpenAlerts, send } from './send.ts';
import { registerTotals } from './totals/routes.ts';

export const alertsFeature: Feature = async (app, deps) => {
  const { config, peers, gauges } = deps;
  const { alerts: settings, publicUrl, timeZone } = config;
  const { channels } = settings;
  const alerting = await startAlerting({
    logDecisions: createDecisionLog(deps.log),
    ...deps,
    settings,
    publicUrl,
    timeZone,
    send,
    resend: resendOpenAlerts,
    recentEdits: createRecentEdits(deps),
    clockJumpMs: measureClockJumps(deps.now),
  });
  peers?.listen('records', alerting.refresh);
  peers?.onRoleChange((isActive) => void alerting.setActive(isActive));
  const { incidents, isActive } = alerting;
  const derive = createImpactDerivation({ ...deps, incidents });
  const parse = createRecordParser(deps.log);
  const impactsOf = createImpactReader({ ...deps, derive, parse });
  registerAlerts(app, { ...deps, alerting, channels });
  registerIncidents(app, { ...deps, alerting, channels, incidents, derive, impactsOf, parse });
  registerTotals(app, { ...deps, incidents, impactsOf, parse });
  gauges.push(...channelGauges(alerting, channels));
  const stopped = new AbortController();
  return {
    async start() {
      if (peers === null) await alerting.setActive(true);
      void backfillImpacts({ ...deps, incidents, impactsOf, isActive }, stopped.signal);
    },
    stop() {
      stopped.abort();
      return alerting.stop();
    },
  };
};
