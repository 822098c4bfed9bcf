import { expect, it } from 'vitest';
import type { AlertChannel } from '#core/config/config.ts';
import { DEFAULT_ALERTS } from '#core/config/options/alerts.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { AlertingHarness, listIncidents } from '#testing/alerting-harness.ts';
import { startReceiver } from '#testing/http-receiver.ts';
import { channel } from '#testing/incident-scenario.ts';
import { explainStatus } from './delivery/errors.ts';

/** The channel keeps refusing its first message, and has accepted the resolution. */
async function overtake(type: AlertChannel['type'] = 'teams', aliveUrl: string | null = null) {
  const test = new AlertingHarness();
  let first: string | undefined;
  test.reject = (name, { id }) =>
    name === type && id === (first ??= id) ? { ...explainStatus(502, ''), waitMs: 1 } : null;
  const channels = [channel(type), channel('slack')];
  const alerting = await test.start([], { settings: { ...DEFAULT_ALERTS, aliveUrl, channels } });
  const outage = async (member: string) => {
    test.cluster.stop(member);
    await test.pass(30);
    test.cluster.start(member);
    await test.pass(30);
  };
  await outage('node-4');
  await expect.poll(() => new Set(test.kinds(type))).toEqual(new Set(['ended']));
  return { test, alerting, outage };
}

it('records a message that has overtaken as delivered', async () => {
  const { alerting } = await overtake();
  const [incident] = await listIncidents(alerting);
  const deliveries = valueOf(await alerting.incidents.get(incident?.id ?? ''))?.deliveries;
  expect(deliveries?.filter((each) => each.channel === 'teams')).toMatchObject([
    { state: 'queued' },
    { state: 'delivered', error: null },
  ]);
});

it('restores the order after a restart', async () => {
  const { test, alerting } = await overtake();
  await alerting.stop();
  test.reject = () => null;
  const second = await test.start([channel('teams')]);
  await expect.poll(() => second.state().channels).toMatchObject([{ waiting: 0, problem: null }]);
  expect(test.kinds('teams')).toEqual(['ended', 'began', 'ended']);
});

it('reports the refused message once, and does not collect the later ones', async () => {
  const { test, alerting, outage } = await overtake();
  test.cluster.nowMs += HOUR_MS;
  for (const member of ['node-5', 'node-3']) await outage(member);
  await expect.poll(() => test.kinds('teams')).toHaveLength(5);
  expect(test.kinds('slack').filter((kind) => kind === 'undelivered')).toHaveLength(1);
  expect(alerting.state().channels[0]?.waiting).toBe(3);
});

it('keeps renewing later alerts at Alertmanager', async () => {
  const { test } = await overtake('alertmanager');
  test.cluster.stop('node-5');
  await test.pass(180);
  await expect.poll(() => test.resent.length).toBeGreaterThan(0);
});

it('keeps pinging alerts.alive', async () => {
  const monitor = await startReceiver();
  const { test } = await overtake('webhook', monitor.url);
  const { length } = monitor.requests;
  await test.pass(180);
  await expect.poll(() => monitor.requests.length).toBeGreaterThan(length + 1);
});

it('does not report the same failure again after a restart', async () => {
  const { test, alerting } = await overtake();
  test.cluster.nowMs += HOUR_MS;
  await alerting.stop();
  const channels = [channel('teams'), channel('slack')];
  const second = await test.start(channels);
  await expect.poll(() => test.kinds('slack')).toContain('undelivered');
  await second.stop();
  const third = await test.start(channels);
  await test.pass(30);
  await expect
    .poll(() => third.state().channels[0]?.lastError?.atMs)
    .toBeGreaterThan(test.cluster.nowMs - 30_000);
  expect(test.kinds('slack').filter((kind) => kind === 'undelivered')).toHaveLength(1);
});
