// Sends the messages of an incident to a real Alertmanager.

import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { AlertMessage } from '#core/wire/alerts.ts';
import { deliver, messageOf } from '#features/alerts/testing/delivery.ts';
import { testChannel } from '#testing/alert-channel.ts';
import { startReceiver } from '#testing/http-receiver.ts';
import { Scenario, channel } from '#testing/incident-scenario.ts';
import { type Alertmanager, startAlertmanager } from '../fixtures/alertmanager.ts';
import { whyMissing } from '../packages/needs.ts';

const labels = (severity: string, id = 'one'): object => ({
  alertname: 'Rollcall',
  cluster: 'prod',
  severity,
  id,
});

describe.skipIf(whyMissing('prometheus') !== undefined)('a real Alertmanager', () => {
  let alertmanager: Alertmanager;
  let receiver: Awaited<ReturnType<typeof startReceiver>>;
  beforeEach(async () => {
    receiver = await startReceiver();
    alertmanager = await startAlertmanager(receiver.url);
  });
  afterEach(() => alertmanager.close());

  const firingAfter = async (message: AlertMessage): Promise<unknown[]> => {
    expect(await deliver(testChannel('alertmanager', alertmanager.url), message)).toBeNull();
    return alertmanager.firing();
  };

  it('has one alert while the severity rises and falls, and none at the end', async () => {
    expect(await firingAfter(messageOf('began', {}, 'degraded'))).toEqual([labels('degraded')]);
    expect(await firingAfter(messageOf('updated', {}, 'critical'))).toEqual([labels('critical')]);
    expect(await firingAfter(messageOf('updated', {}, 'degraded'))).toEqual([labels('degraded')]);
    expect(await firingAfter(messageOf('ended', {}, 'critical'))).toEqual([]);
  });

  it('notifies its receiver of a second failure during an incident', async () => {
    const cluster = new Scenario({ channels: [channel('alertmanager')] });
    cluster.nowMs = Date.now() - 600_000;
    for (const member of ['node-4', 'node-5']) {
      for (const message of cluster.stop(member).run(30)) await firingAfter(message);
      await expect.poll(() => receiver.requests.at(-1)?.body, { timeout: 30_000 }).toContain(member);
    }
    for (const message of cluster.start('node-5').run(30)) await firingAfter(message);
    expect(await alertmanager.firing()).toEqual([labels('degraded', cluster.state.incident?.id)]);
    for (const message of cluster.start('node-4').run(30)) await firingAfter(message);
    expect(await alertmanager.firing()).toEqual([]);
  });

  it('fires again when a message is sent again after a restart', async () => {
    await firingAfter(messageOf('began'));
    await alertmanager.restart();
    expect(await alertmanager.firing()).toEqual([]);
    expect(await firingAfter(messageOf('began'))).toEqual([labels('critical')]);
    expect(await firingAfter(messageOf('ended'))).toEqual([]);
  });

  it('does not end the alert of another incident', async () => {
    const nowMs = Date.now() - 1000;
    const alertOf = (id: string, lifetimeMs: number): object => ({
      labels: labels('degraded', id),
      annotations: { summary: 'prod is degraded' },
      startsAt: new Date(nowMs).toISOString(),
      endsAt: new Date(nowMs + lifetimeMs).toISOString(),
    });
    await fetch(`${alertmanager.url}/api/v2/alerts`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify([alertOf('other', 3_600_000)]),
    });
    expect(await alertmanager.firing()).toHaveLength(1);
    expect(await firingAfter(messageOf('ended'))).toEqual([labels('degraded', 'other')]);
  });
});
