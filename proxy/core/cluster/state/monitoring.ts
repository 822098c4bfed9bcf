import type { MonitoringConfig } from '../../config/config.ts';
import { type WatchChoice, indexChoices } from '../../domain/instances/watch-choices.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';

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
