import { expect, test } from 'vitest';
import { findNewestCopy } from '#core/domain/instances/copies.ts';
import { openProblems, reasonsOf } from '#core/domain/problems/reasons.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import { DAY, MINUTE, SECOND } from '#core/domain/testing/snapshots.ts';
import { createCertificate } from '#core/util/self-signed.ts';
import { startCluster } from '#testing/watch.ts';

const PAY = { name: 'pay', project: 'shop' };

/** The metadata that replaces the response to a path. */
type Extra = Record<string, unknown>;

async function begin(extraOf: (nowMs: number) => Extra | Promise<Extra> = () => ({}), isWatched = true) {
  const cluster = await startCluster({ version: 'lxd-6.10', who: 'viewer', instances: 0 });
  const config = { 'boot.autostart': String(isWatched) };
  await cluster.sim.control.createInstance({ ...PAY, member: 'node-2', status: 'Running', config });
  const extra = await extraOf(cluster.clock.nowMs());
  const watching = cluster.watch({
    intervalMs: 10 * SECOND,
    alter(path, body) {
      const metadata = extra[path.split('?')[0] ?? ''];
      return metadata === undefined ? body : JSON.stringify({ type: 'sync', status_code: 200, metadata });
    },
  });
  await cluster.pass(20 * SECOND);
  const notices = () => {
    const snapshot = watching.snapshots.reduce((before, next) => trackProblems(before, next));
    const situation = situationOf(snapshot, snapshot.observedAtMs);
    return reasonsOf(openProblems(situation), situation).map(
      ({ level, text }) => `${level}: ${text.replaceAll('\u00a0', ' ')}`,
    );
  };
  const emit = (action: string, source: string) =>
    cluster.sim.control
      .state()
      .events.lifecycle(action, `${source}?project=shop`, 'node-2', { project: 'shop' });
  const pay = () => watching.register.allInstances().value?.[0] ?? expect.unreachable();
  return { ...cluster, watching, extra, notices, emit, pay };
}

const iso = (atMs: number) => new Date(atMs).toISOString();
const replicator = (ranMs: number, more: object = {}) => ({
  name: 'offsite',
  project: 'shop',
  config: { cluster: 'standby', schedule: '@daily' },
  last_run_at: iso(ranMs),
  last_run_status: 'Completed',
  last_success_at: iso(ranMs),
  ...more,
});

test('reports a failed replicator with its error and the age of its copy, until it succeeds', async () => {
  const warning = {
    uuid: 'w',
    project: 'shop',
    type: 'Replicator run failed',
    severity: 'high',
    status: 'new',
    count: 1,
    last_message: 'Replicator run failed to start: no route',
    entity_url: '/1.0/replicators/offsite?project=shop',
  };
  const { notices, extra, emit, pass, clock } = await begin((nowMs) => ({
    '/1.0/replicators': [replicator(nowMs - 9 * DAY, { last_run_at: iso(nowMs), last_run_status: 'Failed' })],
    '/1.0/warnings': [warning],
  }));
  expect(notices()).toEqual([
    'notice: Replicator offsite of project shop failed. Its last good copy is 9 d old. The error: no route',
  ]);
  // The server sends the event before it saves the result.
  extra['/1.0/replicators'] = [replicator(clock.nowMs(), { last_run_status: 'Running' })];
  emit('replicator-run', '/1.0/replicators/offsite');
  await pass(5 * SECOND);
  extra['/1.0/replicators'] = [replicator(clock.nowMs())];
  await pass(30 * SECOND);
  expect(notices()).toEqual([]);
});

test.each([
  ['@daily', 'leader', 3, 1],
  ['@daily', 'leader', 1, 0],
  ['@daily', 'standby', 3, 0],
  ['', 'leader', 99, 0],
])(
  'with the schedule %j in %s mode, a run %d days ago gives %d notices',
  async (schedule, mode, days, count) => {
    const { notices } = await begin((nowMs) => ({
      '/1.0/replicators': [replicator(nowMs - days * DAY, { config: { schedule } })],
      '/1.0/projects/shop': { replica_mode: mode },
    }));
    expect(notices()).toEqual(Array(count).fill(expect.stringContaining('is overdue')));
  },
);

test('does not count the time before a schedule was set', async () => {
  const { notices, extra, emit, pass, clock } = await begin((nowMs) => ({
    '/1.0/replicators': [replicator(nowMs - 9 * DAY, { config: {} })],
  }));
  extra['/1.0/replicators'] = [replicator(clock.nowMs() - 9 * DAY)];
  emit('replicator-updated', '/1.0/replicators/offsite');
  await pass(30 * SECOND);
  expect(notices()).toEqual([]);
});

test.each([true, false])(
  'reports a pause after 5 minutes only if the instance is watched (%s)',
  async (isWatched) => {
    const { sim, notices, pass } = await begin(undefined, isWatched);
    const { operations } = sim.control.state();
    const metadata = { entity_url: '/1.0/instances/pay?project=shop' };
    const { id } = operations.start({
      description: 'Freezing instance',
      location: 'node-2',
      project: 'shop',
      metadata,
    });
    await sim.control.freezeInstance(PAY);
    operations.finish(id);
    await pass(4 * MINUTE);
    expect(notices()).toEqual([]);
    await pass(2 * MINUTE);
    expect(notices()).toEqual(
      isWatched ? [expect.stringMatching(/^notice: shop\/pay has been paused for \d min/)] : [],
    );
  },
);

test('reports the certificate of a client within 14 days of its expiry', async () => {
  const days = { soon: 5.5, later: 15, gone: -1.5, forgotten: -15, member: 2 };
  const { notices } = await begin(async (nowMs) => ({
    '/1.0/certificates': await Array.fromAsync(Object.entries(days), async ([name, left]) => {
      const valid = { notBefore: new Date(0), notAfter: new Date(nowMs + left * DAY) };
      const { fingerprint, certPem } = await createCertificate({ commonName: name, ...valid });
      return { name, type: name === 'member' ? 'server' : 'client', fingerprint, certificate: certPem };
    }),
  }));
  expect(notices().toSorted()).toEqual([
    expect.stringMatching(/client gone .* expired 1 d/),
    expect.stringMatching(/^notice: The certificate of client soon \(\w+\) expires in 5 d/),
  ]);
});

test('finds the newest of the copies', async () => {
  const { pay, extra, emit, pass, clock } = await begin(() => ({ '/1.0/replicators': [] }));
  await pass(MINUTE);
  expect(findNewestCopy(pay())).toBeNull();

  const createdAtMs = pay().createdAtMs ?? 0;
  const runAt = async (atMs: number) => {
    extra['/1.0/replicators'] = [replicator(atMs)];
    emit('replicator-run', '/1.0/replicators/offsite');
    await pass(5 * SECOND);
  };
  await runAt(createdAtMs - MINUTE);
  expect(findNewestCopy(pay())).toBeNull();
  await runAt(createdAtMs + SECOND);
  expect(findNewestCopy(pay())).toEqual({ kind: 'replica', atMs: createdAtMs + SECOND });

  extra['/1.0/instances/pay/backups'] = [{ name: 'b1', created_at: iso(clock.nowMs()) }];
  emit('instance-backup-created', '/1.0/instances/pay/backups/b1');
  await pass(30 * SECOND);
  expect([findNewestCopy(pay())?.kind, pay().newestBackup?.value?.name]).toEqual(['backup', 'b1']);

  const backedUpAtMs = findNewestCopy(pay())?.atMs ?? 0;
  extra['/1.0/instances/pay/backups'] = [];
  emit('instance-backup-retrieved', '/1.0/instances/pay/backups/b1');
  emit('instance-backup-deleted', '/1.0/instances/pay/backups/b1');
  await pass(30 * SECOND);
  expect([findNewestCopy(pay())?.kind, pay().newestBackup?.value]).toEqual(['export', null]);
  expect(pay().exportedAtMs).toBeLessThan(backedUpAtMs + 10 * SECOND);
});
