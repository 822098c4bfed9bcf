import { expect, it } from 'vitest';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { AlertingHarness } from '#testing/alerting-harness.ts';
import { Scenario, channel } from '#testing/incident-scenario.ts';

function acknowledgedOutage(): Scenario {
  const cluster = new Scenario();
  cluster.stop('node-4').run(30);
  cluster.acknowledge('Replacing a disk');
  cluster.run(5);
  return cluster;
}

it('neither sends nor records a repeated acknowledgment, even after a restart', () => {
  const cluster = acknowledgedOutage();
  const { incident } = cluster.state;
  expect(cluster.restart().acknowledge('Replacing a disk')).toEqual([]);
  expect(cluster.state.incident).toEqual(incident);
});

it('sends an acknowledgment with a new comment', () => {
  expect(acknowledgedOutage().acknowledge('Rebooting')).toMatchObject([{ kind: 'acknowledged' }]);
});

it('sends the same acknowledgment again after a new problem has cleared it', () => {
  const cluster = acknowledgedOutage();
  cluster.stop('node-5').run(30);
  expect(cluster.acknowledge('Replacing a disk')).toMatchObject([{ kind: 'acknowledged' }]);
});

it('sends one acknowledgment when the retry reaches another proxy', async () => {
  const test = new AlertingHarness();
  const active = await test.start([channel('slack')]);
  const standby = await test.start([channel('slack')], { isActive: false });
  test.cluster.stop('node-4');
  await test.pass(30);
  for (const proxy of [active, standby]) {
    const acknowledgment = { atMs: test.cluster.nowMs, by: 'ana', comment: '' };
    valueOf(await proxy.acknowledge(active.shown()?.id ?? '', acknowledgment));
    await active.refresh();
    await test.pass(5);
  }
  test.cluster.start('node-4');
  await test.pass(30);
  await expect.poll(() => test.kinds('slack')).toContain('ended');
  expect(test.kinds('slack')).toEqual(['began', 'acknowledged', 'ended']);
});

it('creates one silence for a repeated request', async () => {
  const test = new AlertingHarness();
  const alerting = await test.start();
  const { nowMs } = test.cluster;
  const draft = { cluster: 'prod', member: null, fromMs: nowMs, toMs: nowMs + 60_000, why: '' };
  const first = valueOf(await alerting.silence(draft, 'ana'));
  expect(valueOf(await alerting.silence(draft, 'ana'))).toEqual(first);
  const other = valueOf(await alerting.silence({ ...draft, member: 'node-4' }, 'ana'));
  expect(alerting.state().silences).toEqual([first, other]);
});

it('creates one silence when two proxies receive the request at once', async () => {
  const test = new AlertingHarness();
  const proxies = [await test.start(), await test.start([], { isActive: false })];
  const draft = { cluster: 'prod', member: null, fromMs: 0, toMs: test.cluster.nowMs + 60_000, why: '' };
  await Promise.all(proxies.map((proxy) => proxy.silence(draft, 'ana')));
  expect(valueOf(await test.store.records({ kinds: ['silence'] })).items).toHaveLength(1);
});
