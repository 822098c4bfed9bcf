import { expect, it } from 'vitest';
import { snapshotOf } from '#core/domain/testing/snapshots.ts';
import { withOfflineThreshold } from './monitoring.ts';

const threshold = (offlineThresholdMs?: number) => (offlineThresholdMs ? { offlineThresholdMs } : {});

it.each([
  ['the setting over the option', threshold(60_000), 120_000, 60_000],
  ['a setting at its default over the option', threshold(20_000), 120_000, undefined],
  ['the option if the setting is hidden', threshold(), 120_000, 120_000],
  ['the default if both are missing', threshold(), undefined, undefined],
  ['the stored value until the settings are read', null, undefined, 90_000],
])('takes the offline threshold from %s', (_source, settings, configuredMs, expected) => {
  const snapshot = snapshotOf({});
  const stored = { ...snapshot, cluster: { ...snapshot.cluster, offlineThresholdMs: 90_000 } };
  expect(withOfflineThreshold(stored, settings, threshold(configuredMs)).cluster.offlineThresholdMs).toBe(
    expected,
  );
});
