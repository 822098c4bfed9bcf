import { once } from 'node:events';
import { createServer } from 'node:http';
import { describe, expect, it, onTestFinished } from 'vitest';
import { DEFAULT_ALERTS } from '#core/config/options/alerts.ts';
import { NOW_MS } from '#core/domain/testing/snapshots.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { err, ok } from '#core/util/result.ts';
import { AlertingHarness, REFUSED, STORE_DOWN, listIncidents } from '#testing/alerting-harness.ts';
import { channel } from '#testing/incident-scenario.ts';
import type { Alerting } from './alerting.ts';

const silenceOf = ({ cluster: { nowMs } }: AlertingHarness, member: string) => ({
  cluster: 'prod',
  member,
  fromMs: nowMs,
  toMs: nowMs + HOUR_MS,
  why: 'new disk',
});
const ACKNOWLEDGMENT = { atMs: NOW_MS, by: 'ana', comment: 'on it' };

async function onlyIncident(alerting: Alerting) {
  const [summary, ...others] = await listIncidents(alerting);
  expect(others).toEqual([]);
  const incident = valueOf(await alerting.incidents.get(summary?.id ?? ''));
  if (incident === null) throw new Error('there is no incident');
  return incident;
}

/** Stops or starts members, and waits until the change is reported. */
async function fail(test: AlertingHarness, ...members: string[]): Promise<void> {
  test.cluster.stop(...members);
  await test.pass(30);
}
async function recover(test: AlertingHarness, ...members: string[]): Promise<void> {
  test.cluster.start(...members);
  await test.pass(30);
}

describe('an incident', () => {
  it('is published while open, and stored with its deliveries', async () => {
    const test = new AlertingHarness();
    const first = await test.start();
    await fail(test, 'node-4');
    expect(first.shown()).toMatchObject({ title: expect.stringContaining('node-4'), endedAtMs: null });
    await recover(test, 'node-4');
    expect(first.shown()).toBeNull();
    await first.stop();

    const second = await test.start();
    expect(await onlyIncident(second)).toMatchObject({
      endedAtMs: expect.any(Number),
      deliveries: test.received.map(({ id, kind }) => ({
        messageId: id,
        channel: 'webhook',
        state: 'delivered',
        kind,
        problems: ['member-down/node-4'],
      })),
    });
    expect(test.kinds()).toEqual(['began', 'ended']);
    expect(second.state().alerts).toMatchObject([{ members: ['node-4'], endedAtMs: expect.any(Number) }]);
    expect(second.state().channels).toMatchObject([
      { destination: expect.stringContaining('example.org'), lastDeliveredAtMs: expect.any(Number) },
    ]);
  });

  it('is closed when its cluster is removed from the configuration', async () => {
    const test = new AlertingHarness();
    const first = await test.start();
    await fail(test, 'node-4');
    await first.stop();
    const second = await test.start(undefined, { clusters: { all: () => [] } });
    await test.pass(5);
    expect(second.state().alerts).toMatchObject([{ endedAtMs: expect.any(Number) }]);
  });

  it('is stored by the time a shutdown completes, although the store is slow', async () => {
    const test = new AlertingHarness();
    const gate = Promise.withResolvers<void>();
    const first = await test.start(undefined, {
      store: {
        ...test.store,
        putRecords: (...args) => gate.promise.then(() => test.store.putRecords(...args)),
      },
    });
    await fail(test, 'node-4');
    setTimeout(gate.resolve, 5);
    await first.stop();
    expect(valueOf(await test.store.records({ kinds: ['message'] })).items).toHaveLength(1);
  });

  it('is notified when its silence is ended', async () => {
    const test = new AlertingHarness();
    const alerting = await test.start();
    const silence = valueOf(await alerting.silence(silenceOf(test, 'node-4'), 'ana'));
    await fail(test, 'node-4');
    expect(test.kinds()).toEqual([]);
    valueOf(await alerting.unsilence(silence));
    await test.pass(5);
    expect(test.kinds()).toEqual(['began']);
  });

  it.each([0, 1, 2, 3, 4, 5])('is notified although the process is killed after step %i', async (steps) => {
    const test = new AlertingHarness();
    let taken = 0;
    const end = Promise.withResolvers<void>();
    const unlessKilled = <T>(work: () => Promise<T>): Promise<T> =>
      taken++ < steps ? work() : end.promise.then(work);
    const first = await test.start(undefined, {
      store: { ...test.store, putRecords: (...args) => unlessKilled(() => test.store.putRecords(...args)) },
      send: ({ name }, message) =>
        unlessKilled(async () => ok(void test.received.push({ ...message, channel: name }))),
    });
    await fail(test, 'node-4');
    void first.stop();
    await test.start();
    await test.pass(30);
    await recover(test, 'node-4');
    // A redelivered message has the same ID.
    expect([...new Map(test.received.map(({ id, kind }) => [id, kind])).values()]).toEqual([
      'began',
      'ended',
    ]);
    end.resolve();
  });
});

describe('while the store is unavailable', () => {
  it('silences and acknowledgments fail and have no effect', async () => {
    const test = new AlertingHarness();
    const alerting = await test.start();
    const silence = valueOf(await alerting.silence(silenceOf(test, 'node-5'), null));
    await fail(test, 'node-4');
    test.store.fail(STORE_DOWN);
    expect(await alerting.silence(silenceOf(test, 'node-2'), null)).toEqual(err(STORE_DOWN));
    expect(await alerting.unsilence(silence)).toEqual(err(STORE_DOWN));
    expect(await alerting.acknowledge(alerting.shown()?.id ?? '', ACKNOWLEDGMENT)).toEqual(err(STORE_DOWN));
    test.store.fail(null);
    await test.pass(5);
    await alerting.refresh();
    expect(alerting.state().silences).toEqual([silence]);
    expect(alerting.shown()).toMatchObject({ acknowledgment: null });
  });

  it('notifications go out and are stored later', async () => {
    const test = new AlertingHarness();
    const first = await test.start();
    test.store.fail(STORE_DOWN);
    await fail(test, 'node-4');
    expect(valueOf(await first.incidents.get(first.shown()?.id ?? ''))?.deliveries).toHaveLength(1);
    await recover(test, 'node-4');
    expect(test.kinds()).toEqual(['began', 'ended']);
    expect(test.logged.filter((line) => line.includes('failed to store'))).toHaveLength(1);
    test.store.fail(null);
    await test.pass(5);
    await first.stop();
    expect((await onlyIncident(await test.start())).deliveries).toHaveLength(2);
    expect(test.kinds()).toEqual(['began', 'ended']);
  });

  it('a start loads silences and queued messages after the recovery', async () => {
    const test = new AlertingHarness();
    const first = await test.start();
    const silence = valueOf(await first.silence(silenceOf(test, 'node-5'), null));
    test.reject = () => REFUSED;
    await fail(test, 'node-4');
    await first.stop();
    test.reject = () => null;
    test.store.fail(STORE_DOWN);
    const second = await test.start();
    await test.pass(5);
    test.store.fail(null);
    await test.pass(30);
    expect(second.state().silences).toEqual([silence]);
    expect(test.kinds()).toEqual(['began']);
  });

  it('a duplicate incident merges into the stored one and ends for every receiver', async () => {
    const test = new AlertingHarness();
    const channels = [channel('webhook'), channel('pagerduty'), channel('slack')];
    const first = await test.start(channels);
    await fail(test, 'node-4');
    const original = first.shown()?.id ?? '';
    await first.stop();
    test.store.fail(STORE_DOWN);
    // The member restarts unobserved, so the second process finds a different start time.
    test.cluster.start('node-4').stop('node-4');
    const second = await test.start(channels);
    await test.pass(30);
    const duplicate = second.shown()?.id ?? '';
    expect(duplicate).not.toBe(original);

    test.store.fail(null);
    await test.pass(10);
    expect(await onlyIncident(second)).toMatchObject({ id: original, deliveries: { length: 6 } });
    expect(valueOf(await second.incidents.get(duplicate))?.id).toBe(original);
    expect(test.kinds()).toEqual(['began', 'began']);

    await second.stop();
    const third = await test.start(channels);
    await recover(test, 'node-4');
    expect(await onlyIncident(third)).toMatchObject({ id: original, endedAtMs: expect.any(Number) });
    const ended = (name: string) =>
      test.received.filter((each) => each.channel === name && each.kind === 'ended');
    expect(new Set(ended('pagerduty').map(({ incident }) => incident?.id))).toEqual(
      new Set([original, duplicate]),
    );
    expect(ended('webhook')).toHaveLength(2);
    expect(ended('slack')).toHaveLength(1);
    expect(third.state().alerts.filter(({ endedAtMs }) => endedAtMs === null)).toEqual([]);
  });
});

describe('delivery', () => {
  it('is retried in order, and the error remains visible', async () => {
    const test = new AlertingHarness();
    const alerting = await test.start();
    test.reject = () => REFUSED;
    await fail(test, 'node-4');
    await recover(test, 'node-4');
    expect(alerting.state().channels).toMatchObject([{ waiting: 2, problem: REFUSED.reason }]);
    test.reject = () => null;
    await expect.poll(() => test.kinds()).toEqual(['began', 'ended']);
    expect(alerting.state().channels).toMatchObject([
      { waiting: 0, problem: null, lastError: { message: REFUSED.reason } },
    ]);
  });

  it('continues after a permanent rejection, which the other channels report', async () => {
    const test = new AlertingHarness();
    const alerting = await test.start([channel('webhook'), channel('slack')]);
    test.reject = (name, { kind }) =>
      name === 'webhook' && kind === 'began' ? { reason: 'too large', waitMs: null, permanent: true } : null;
    await fail(test, 'node-4');
    await recover(test, 'node-4');
    expect(test.kinds()).toEqual(['ended']);
    expect(test.kinds('slack')).toContain('undelivered');
    expect((await onlyIncident(alerting)).deliveries).toContainEqual(
      expect.objectContaining({ channel: 'webhook', state: 'failed', error: 'too large' }),
    );
  });

  it('that has failed for an hour is reported to the other channels', async () => {
    const test = new AlertingHarness();
    await test.start([channel('webhook'), channel('slack')]);
    test.reject = (name) => (name === 'webhook' ? REFUSED : null);
    await fail(test, 'node-4');
    test.cluster.nowMs += HOUR_MS;
    await expect.poll(() => test.kinds('slack')).toEqual(['began', 'undelivered']);
  });

  const restartWithQueue = async (...channels: Parameters<typeof channel>[]) => {
    const test = new AlertingHarness();
    const first = await test.start();
    test.reject = () => REFUSED;
    await fail(test, 'node-4');
    await first.stop();
    test.reject = () => null;
    const alerting = await test.start(channels.map((args) => channel(...args)));
    await test.pass(5);
    return { test, deliveries: (await onlyIncident(alerting)).deliveries };
  };

  it('follows a channel that was renamed', async () => {
    const { test, deliveries } = await restartWithQueue(['webhook', { name: 'pager' }]);
    expect(test.kinds('pager')).toEqual(['began']);
    expect(deliveries).toMatchObject([{ channel: 'pager', state: 'delivered' }]);
    await recover(test, 'node-4');
    expect(test.kinds('pager')).toEqual(['began', 'ended']);
  });

  it('of an additional PagerDuty alert is listed on its incident', async () => {
    const test = new AlertingHarness();
    const alerting = await test.start([channel('pagerduty')]);
    await fail(test, 'node-4');
    valueOf(await alerting.acknowledge(alerting.shown()?.id ?? '', ACKNOWLEDGMENT));
    await fail(test, 'node-5');
    expect(test.received.some(({ incident }) => incident === undefined)).toBe(true);
    expect((await onlyIncident(alerting)).deliveries).toHaveLength(test.received.length);
  });

  it('to a removed channel is reported as failed', async () => {
    const { test, deliveries } = await restartWithQueue(['slack']);
    expect(test.kinds('slack')).toContain('undelivered');
    expect(deliveries).toContainEqual(expect.objectContaining({ channel: 'webhook', state: 'failed' }));
    expect(test.logged.join()).toContain('discarded');
  });

  it('to Alertmanager is repeated every minute while the incident is open, also after a restart', async () => {
    const test = new AlertingHarness();
    const channels = [channel('alertmanager'), channel('slack')];
    const first = await test.start(channels);
    await fail(test, 'node-4');
    await test.pass(120);
    expect(test.resent).toMatchObject([[{ kind: 'began' }], [{ kind: 'began' }]]);
    await first.stop();
    await test.start(channels);
    await recover(test, 'node-4');
    await test.pass(120);
    expect(test.resent).toHaveLength(3);
  });

  it('failures stop the pings of alerts.alive', async () => {
    let pings = 0;
    const server = createServer((_request, response) => void response.end(String(++pings)));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    const address = server.address();
    const aliveUrl = `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}/`;
    const test = new AlertingHarness();
    await test.start([], { settings: { ...DEFAULT_ALERTS, channels: [channel('webhook')], aliveUrl } });
    await expect.poll(() => pings).toBe(1);
    await test.pass(60);
    await expect.poll(() => pings).toBe(2);
    // Pings continue after the clock is set back.
    test.cluster.nowMs -= 120_000;
    await expect.poll(() => pings).toBe(3);
    test.reject = () => REFUSED;
    await fail(test, 'node-4');
    await test.pass(300);
    expect(pings).toBe(3);
  });
});

describe('with two proxies on one database', () => {
  const startTwo = async () => {
    const test = new AlertingHarness();
    const channels = [channel('webhook', { extraKinds: ['acknowledged'] })];
    return { test, a: await test.start(channels), b: await test.start(channels, { isActive: false }) };
  };

  it('a takeover repeats nothing', async () => {
    const { test, a, b } = await startTwo();
    await fail(test, 'node-4');
    await a.setActive(false);
    await b.setActive(true);
    await test.pass(30);
    expect(b.shown()).toEqual(a.shown());
    await recover(test, 'node-4');
    await a.refresh();
    expect(a.shown()).toBeNull();
    await b.setActive(false);
    await a.setActive(true);
    await test.pass(30);
    expect(test.kinds()).toEqual(['began', 'ended']);
  });

  it('the new proxy adopts what the old one stores late, after a database outage', async () => {
    const { test, a, b } = await startTwo();
    test.store.fail(STORE_DOWN);
    await fail(test, 'node-4');
    await a.setActive(false);
    await b.setActive(true);
    await test.pass(5);
    test.store.fail(null);
    await test.pass(5);
    await b.refresh();
    await test.pass(30);
    await recover(test, 'node-4');
    expect(test.kinds()).toEqual(['began', 'ended']);
    await onlyIncident(b);
  });

  it('a silence applies on both', async () => {
    const { test, a, b } = await startTwo();
    valueOf(await b.silence(silenceOf(test, 'node-4'), 'ana'));
    await a.refresh();
    await fail(test, 'node-4');
    expect(test.kinds()).toEqual([]);
  });

  it('an acknowledgment survives a concurrent write of the incident, and is sent once', async () => {
    const { test, a, b } = await startTwo();
    await fail(test, 'node-4', 'node-5');
    await b.refresh();
    valueOf(await b.acknowledge(b.shown()?.id ?? '', ACKNOWLEDGMENT));
    expect(b.shown()?.acknowledgment).toEqual(ACKNOWLEDGMENT);
    await recover(test, 'node-5');
    for (const proxy of [a, b, a]) {
      await proxy.refresh();
      await test.pass(5);
      expect(proxy.shown()?.acknowledgment).toMatchObject({ by: 'ana', comment: 'on it' });
    }
    expect(test.kinds().filter((kind) => kind === 'acknowledged')).toHaveLength(1);
  });

  it('an acknowledgment that arrives after the resolution is recorded', async () => {
    const { test, a, b } = await startTwo();
    await fail(test, 'node-4');
    await b.refresh();
    valueOf(await b.acknowledge(b.shown()?.id ?? '', ACKNOWLEDGMENT));
    await recover(test, 'node-4');
    await a.refresh();
    await test.pass(5);
    await b.refresh();
    expect(await onlyIncident(b)).toMatchObject({
      endedAtMs: expect.any(Number),
      acknowledgment: ACKNOWLEDGMENT,
    });
  });

  it('a proxy that cannot read the database does not show an incident as open', async () => {
    const { test, a, b } = await startTwo();
    await fail(test, 'node-4');
    await b.refresh();
    test.store.fail(STORE_DOWN);
    await b.setActive(false);
    await test.pass(5);
    expect([a.shown() === null, b.shown() === null]).toEqual([false, true]);
  });
});
