import { expect, it } from 'vitest';
import { DEFAULT_ALERTS } from '#core/config/options/alerts.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { err, ok } from '#core/util/result.ts';
import { testChannel } from '#testing/alert-channel.ts';
import { AlertingHarness, listIncidents } from '#testing/alerting-harness.ts';
import { startReceiver } from '#testing/http-receiver.ts';
import type { DeliveryError } from './delivery/errors.ts';
import { isChannelFailing } from './rules/channel-state.ts';

const DEFERRED: DeliveryError = { reason: 'deferred', waitMs: 1, permanent: false, suspect: 'address' };
const REJECTED: DeliveryError = { ...DEFERRED, reason: 'rejected', permanent: true };

function setUp(refusals: Record<string, DeliveryError>) {
  const test = new AlertingHarness();
  const refused = new Map(Object.entries(refusals));
  const mails: { kind: string; to: readonly string[] }[] = [];
  const start = (to: string[], aliveUrl: string | null = null) =>
    test.start([], {
      settings: { ...DEFAULT_ALERTS, aliveUrl, channels: [testChannel('email', 'smtp://mail', { to })] },
      async send(channel, { kind }, _signal, { recipients = channel.to } = {}) {
        const accepted = recipients.filter((each) => !refused.has(each));
        if (accepted.length > 0) mails.push({ kind, to: accepted });
        return accepted.length === recipients.length
          ? ok(undefined)
          : err({ ...DEFERRED, byRecipient: refused });
      },
    });
  const outage = async () => {
    test.cluster.stop('node-4');
    await test.pass(30);
    test.cluster.start('node-4');
    await test.pass(30);
  };
  const kindsFor = (address: string) => mails.flatMap(({ kind, to }) => (to.includes(address) ? kind : []));
  return { test, refused, mails, start, outage, kindsFor };
}

it('sends one mail to all recipients that work', async () => {
  const { start, outage, mails } = setUp({ c: DEFERRED });
  await start(['a', 'b', 'c']);
  await outage();
  expect(mails).toEqual([
    { kind: 'began', to: ['a', 'b'] },
    { kind: 'ended', to: ['a', 'b'] },
  ]);
});

it('lets a deferred recipient catch up after a restart, and repeats nothing for the others', async () => {
  const { start, outage, kindsFor, refused } = setUp({ b: DEFERRED });
  const first = await start(['a', 'b']);
  await outage();
  await first.stop();
  refused.clear();
  const second = await start(['a', 'b']);
  await expect.poll(() => second.state().channels).toMatchObject([{ waiting: 0, problem: null }]);
  expect(kindsFor('a')).toEqual(['began', 'ended']);
  expect(kindsFor('b')).toEqual(['began', 'ended']);
});

it('names every deferred and rejected address in the status and on the incident', async () => {
  const { start, outage } = setUp({ b: DEFERRED, c: REJECTED, d: DEFERRED });
  const alerting = await start(['a', 'b', 'c', 'd']);
  await outage();
  const problem = 'b, d: deferred. c: rejected';
  expect(alerting.state().channels).toMatchObject([{ waiting: 2, problem, lastError: { message: problem } }]);
  const [incident] = await listIncidents(alerting);
  expect(valueOf(await alerting.incidents.get(incident?.id ?? ''))?.deliveries).toMatchObject([
    { state: 'delivered', error: problem },
    { state: 'delivered', error: 'b, d: waiting for an earlier message. c: rejected' },
  ]);
});

it('reports a rejected address until it accepts a message', async () => {
  const { start, outage, refused } = setUp({ b: REJECTED });
  const alerting = await start(['a', 'b']);
  await outage();
  expect(alerting.state().channels).toMatchObject([{ waiting: 0, problem: 'b: rejected' }]);
  expect(alerting.state().channels.map(isChannelFailing)).toEqual([true]);
  refused.clear();
  await outage();
  expect(alerting.state().channels.map(isChannelFailing)).toEqual([false]);
});

it('empties the queue when the deferred address is removed from the configuration', async () => {
  const { start, outage, kindsFor } = setUp({ b: DEFERRED });
  const first = await start(['a', 'b']);
  await outage();
  await first.stop();
  expect((await start(['a'])).state().channels).toMatchObject([{ waiting: 0, problem: null }]);
  expect(kindsFor('a')).toEqual(['began', 'ended']);
});

it('keeps pinging alerts.alive while one recipient works', async () => {
  const { start, outage, test } = setUp({ b: DEFERRED });
  const monitor = await startReceiver();
  await start(['a', 'b'], monitor.url);
  await outage();
  const { length } = monitor.requests;
  await test.pass(180);
  await expect.poll(() => monitor.requests.length).toBeGreaterThan(length + 1);
});
