/**
 * A child process for crash tests. It stores alerts in `argv[2]` and sends them to `argv[3]`. Members
 * repeatedly go offline and disappear, unless `argv[4]` is `well`. `argv[5]` is the start time of the test.
 */

import { flushCompileCache } from 'node:module';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import { DEFAULT_ALERTS } from '../core/config/options/alerts.ts';
import { NOW_MS, offline, silent, snapshotOf, threeHealthy } from '../core/domain/testing/snapshots.ts';
import { openSqlite } from '../core/history/sqlite.ts';
import type { ClusterSnapshot } from '../core/wire/snapshot.ts';
import { startAlerting } from '../features/alerts/alerting.ts';
import { resendOpenAlerts, send } from '../features/alerts/send.ts';
import { testChannel } from './alert-channel.ts';

const TURN_MS = 40;

// Node.js flushes the cache on exit, which a killed process never reaches.
flushCompileCache();

const [file = '', url = '', state = '', testStartMs = ''] = process.argv.slice(2);
/** The test snapshots have a fixed date. On the real clock they are stale, so no recovery would be observed. */
const now = (): number => NOW_MS + Date.now() - Number(testStartMs);
const store = await openSqlite(file);
if (!store.ok) throw new Error(store.error.message);

let latest: ClusterSnapshot | undefined;

function snapshot(): ClusterSnapshot {
  const nowMs = now();
  const turn = Math.floor(nowMs / TURN_MS);
  const isDown = state !== 'well' && turn % 2 === 0;
  // A different member fails each time, because repeated failures of one member are damped.
  const failing = isDown ? [offline(`spare-${turn}`, 0, { roles: [], probe: silent() })] : [];
  const members = [...threeHealthy(), ...failing];
  const observed = snapshotOf({
    members,
    observedAtMs: nowMs,
    rollCallIntervalMs: 1e9,
    probeIntervalMs: 1e9,
  });
  latest = trackProblems(latest ?? observed, observed);
  return latest;
}

const alerting = await startAlerting({
  settings: { ...DEFAULT_ALERTS, channels: [testChannel('webhook', url)], afterMs: 5 },
  clusters: {
    all: () => [
      {
        key: 'prod',
        view: () => ({ snapshot: snapshot() }),
        members: { instances: { annotated: () => null } },
        showIncident: () => {},
      },
    ],
  },
  store: store.value,
  publicUrl: null,
  timeZone: 'UTC',
  send,
  resend: resendOpenAlerts,
  log: { error: console.error, warn: console.error },
  now,
  checkIntervalMs: 2,
  retryDelayMs: 2,
});
await alerting.setActive(true);
