import type { MonitoringConfig } from '../../config/config.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';

/** Copies the options that the health rules and the pages need into the snapshot. */
export function withMonitoring(snapshot: ClusterSnapshot, config: MonitoringConfig = {}): ClusterSnapshot {
  const { thresholds, uiUrl, allowWriteAccess } = config;
  const { thresholds: previous, ...rest } = snapshot;
  const { uiUrl: previousUrl, allowWriteAccess: wasAllowed, ...identity } = snapshot.cluster;
  if (thresholds === previous && uiUrl === previousUrl && allowWriteAccess === wasAllowed) return snapshot;
  return {
    ...rest,
    cluster: { ...identity, ...(uiUrl && { uiUrl }), ...(allowWriteAccess && { allowWriteAccess }) },
    ...(thresholds && { thresholds }),
  };
}
