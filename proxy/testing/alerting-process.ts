/**
 * A child process for crash tests. It stores alerts in `argv[2]` and sends them to `argv[3]`. One member
 * repeatedly goes offline and recovers, unless the next argument is `well`.
 */
import { flushCompileCache } from 'node:module';
import { offline, silent, snapshotOf, threeHealthy } from '../domain/testing/snapshots.ts';
import { startAlerts } from '../features/alerts/alerts.ts';
import { send } from '../features/alerts/send.ts';
import { openSqlite } from '../history/sqlite.ts';
import type { ClusterSnapshot } from '../wire/snapshot.ts';

const TURN_MS = 40;

// Node.js flushes the cache on exit, which a killed process never reaches.
flushCompileCache();

const [file = '', url = '', state = ''] = process.argv.slice(2);
const store = await openSqlite(file);
if (!store.ok) throw new Error(store.error.message);

function snapshot(): ClusterSnapshot {
  const isDown = state !== 'well' && Math.floor(Date.now() / TURN_MS) % 2 === 0;
  const members = threeHealthy().map((member) =>
    isDown && member.server_name === 'node-2'
      ? offline('node-2', 0, { roles: member.roles, probe: silent() })
      : member,
  );
  return snapshotOf({
    members,
    observedAtMs: Date.now(),
    rollCallIntervalMs: 1e9,
    probeIntervalMs: 1e9,
  });
}

const channel = { name: 'hook', type: 'webhook', url, to: '', from: '', secret: null } as const;
await startAlerts({
  settings: {
    channels: [{ ...channel, levels: null, clusters: null, members: null }],
    afterMs: 5,
    aliveUrl: null,
  },
  clusters: { all: () => [{ key: 'prod', view: () => ({ snapshot: snapshot() }) }] },
  store: store.value,
  publicUrl: null,
  send,
  log: { error: console.error, warn: console.error },
  now: Date.now,
  checkIntervalMs: 2,
  retryDelayMs: 2,
});
