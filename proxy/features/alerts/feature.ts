import type { AlertChannel } from '#core/config/config.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { createRecordParser } from '#core/history/read/record-parser.ts';
import type { Digests } from '#core/http/digests.ts';
import type { Feature } from '#core/http/feature.ts';
import { measureClockJumps } from '#core/util/monotonic-clock.ts';
import { readKeyFigures } from '../review/key-figures.ts';
import { startAlerting, withTimeout } from './alerting.ts';
import { createDecisionLog } from './decision-log.ts';
import type { DigestSources } from './digest/message.ts';
import { createDigestCheck } from './digest/schedule.ts';
import { sendDigestsNow } from './digest/send-now.ts';
import { createRecentEdits } from './edits/recent-edits.ts';
import { channelGauges } from './gauges.ts';
import { backfillImpacts } from './impact/backfill.ts';
import { createImpactDerivation } from './impact/derive.ts';
import { createImpactReader } from './impact/stored.ts';
import { registerIncidents } from './incident-routes.ts';
import { registerAlerts } from './routes.ts';
import { resendOpenAlerts, send } from './send.ts';
import { registerTotals } from './totals/routes.ts';

export const alertsFeature: Feature<{ digests: Digests }> = async (app, deps) => {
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
  const keyFigures: DigestSources['keyFigures'] = (cluster, range) =>
    readKeyFigures(cluster, deps.store, range, deps.now());
  const digestDeps = { ...deps, keyFigures, channels, publicUrl, timeZone, send, isActive };
  const sendDigests = (selected: readonly AlertChannel[]) => sendDigestsNow(digestDeps, selected, deps.now());
  registerAlerts(app, { ...deps, alerting, channels, sendDigests });
  registerIncidents(app, { ...deps, alerting, channels, incidents, derive, impactsOf, parse });
  registerTotals(app, { ...deps, incidents, impactsOf, parse });
  gauges.push(...channelGauges(alerting, channels));
  const stopped = new AbortController();
  const checkDigests = createDigestCheck(digestDeps);
  let digestCheck: Promise<void> | null = null;
  // The first check comes after a minute, when the clusters have been read.
  const digestTimer = setInterval(() => {
    digestCheck ??= checkDigests()
      .catch((err: unknown) =>
        deps.log.error({ err }, 'a digest could not be prepared; report this as a bug'),
      )
      .finally(() => (digestCheck = null));
  }, MINUTE_MS).unref();
  return {
    async start() {
      if (peers === null) await alerting.setActive(true);
      void backfillImpacts({ ...deps, incidents, impactsOf, isActive }, stopped.signal);
    },
    async stop() {
      stopped.abort();
      clearInterval(digestTimer);
      // A digest that is being sent must be recorded, or it would be repeated after a reload.
      await Promise.all([alerting.stop(), withTimeout(Promise.resolve(digestCheck))]);
    },
  };
};
