import type { MonitoringConfig } from '#core/config/config.ts';
import { type WatchChoice, indexChoices } from '#core/domain/instances/watch-choices.ts';
import { DEFAULT_OFFLINE_THRESHOLD_S } from '#core/domain/server-timings.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { PlacementSettings } from '#core/wire/placement.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

/** Sensors reuse their results until the options are a new object, so a choice takes effect like a reload. */
export const withWatchChoices = (
  config: MonitoringConfig | undefined,
  choices: readonly WatchChoice[],
): MonitoringConfig | undefined =>
  choices.length === 0
    ? config
    : { ...config, watch: { include: [], exclude: [], ...config?.watch, choices: indexChoices(choices) } };

/** Copies the options that the health rules and the pages need into the snapshot. */
export function withMonitoring(snapshot: ClusterSnapshot, config: MonitoringConfig = {}): ClusterSnapshot {
  const { thresholds, uiUrl, allowWriteAccess } = config;
  const monitorsCeph = config.ceph && true;
  const { thresholds: previous, ...rest } = snapshot;
  const {
    uiUrl: previousUrl,
    allowWriteAccess: wasAllowed,
    monitorsCeph: didMonitor,
    ...identity
  } = snapshot.cluster;
  if (
    thresholds === previous &&
    uiUrl === previousUrl &&
    allowWriteAccess === wasAllowed &&
    monitorsCeph === didMonitor
  )
    return snapshot;
  return {
    ...rest,
    cluster: {
      ...identity,
      ...(uiUrl && { uiUrl }),
      ...(allowWriteAccess && { allowWriteAccess }),
      ...(monitorsCeph && { monitorsCeph }),
    },
    ...(thresholds && { thresholds }),
  };
}

/**
 * The server's setting takes precedence over the option. Until `settings` have been read, the stored value applies,
 * because Rollcall may have started during an outage.
 */
export function withOfflineThreshold(
  snapshot: ClusterSnapshot,
  settings: Pick<PlacementSettings, 'offlineThresholdMs'> | null,
  config: MonitoringConfig = {},
): ClusterSnapshot {
  const { offlineThresholdMs: previous, ...identity } = snapshot.cluster;
  const known = (settings === null ? previous : settings.offlineThresholdMs) ?? config.offlineThresholdMs;
  const offlineThresholdMs = known === DEFAULT_OFFLINE_THRESHOLD_S * SECOND_MS ? undefined : known;
  if (offlineThresholdMs === previous) return snapshot;
  return { ...snapshot, cluster: { ...identity, ...(offlineThresholdMs && { offlineThresholdMs }) } };
}
