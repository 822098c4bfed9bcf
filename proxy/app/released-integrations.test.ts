import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { DEFAULT_ALERTS } from '../core/config/options/alerts.ts';
import { Alert, type AlertMessage } from '../core/wire/alerts.ts';
import { deliver } from '../features/alerts/testing/delivery.ts';
import { METRIC_FAMILIES } from '../features/metrics/families.ts';
import { reloadGauges } from '../features/settings/reload-gauges.ts';
import { startSim } from '../sim/sim.ts';
import { testChannel } from '../testing/alert-channel.ts';
import { startReceiver } from '../testing/http-receiver.ts';
import { Scenario, channel } from '../testing/incident-scenario.ts';
import { LATER_RELEASES, readReleased, readReleasedWebhooks } from '../testing/released.ts';
import { clusterOf, startService } from '../testing/service.ts';

/** Lists each metric as `name type label,label`, like `metrics-names.txt`. */
function describeMetrics(exposition: string): string[] {
  return [...exposition.matchAll(/^# TYPE (\w+) (\w+)$/gm)].map(([, name, type]) => {
    const labels = new RegExp(`^${name}\\{(.*)\\} `, 'm').exec(exposition)?.[1] ?? '';
    const labelNames = [...labels.matchAll(/(\w+)="/g)].map(([, label = '']) => label);
    return `${name} ${type} ${labelNames.toSorted().join(',')}`.trim();
  });
}

/** These metrics have series only during a problem or a maintenance run, so their declarations are compared. */
const CONDITIONAL_METRICS = [
  ...METRIC_FAMILIES.map(({ name, labels }) => ({ name, labels: ['cluster', ...labels] })),
  ...reloadGauges(() => null),
]
  .filter(({ name }) => /_(?:incident_|maintenance_|reload_error|(?:reason|problem|unavailable)$)/.test(name))
  .map(({ name, labels }) => `${name} gauge ${[...labels].toSorted().join(',')}`);

it('exposes every released metric with the same type and labels', async () => {
  const released = LATER_RELEASES.flatMap((release) =>
    readReleased('metrics-names.txt', release).toString().trim().split('\n'),
  );
  const dataDir = await mkdtemp(join(tmpdir(), 'rollcall-released-'));
  const sim = await startSim({ members: 3 });
  const alerts = { ...DEFAULT_ALERTS, channels: [testChannel('webhook', (await startReceiver()).url)] };
  const service = await startService({ dataDir, alerts, clusters: [clusterOf(sim, 'lxd', sim.admin)] });
  onTestFinished(async () => {
    await service.close();
    await sim.close();
    await rm(dataDir, { recursive: true, force: true });
  });
  const missing = async (): Promise<string[]> => {
    const current = [...describeMetrics((await service.app.inject('/metrics')).body), ...CONDITIONAL_METRICS];
    return released.filter((metric) => !current.includes(metric.trim()));
  };
  await expect.poll(missing).toEqual([]);
});

/** Returns the request that a webhook receives for a message. */
async function receive(
  message: AlertMessage,
  secret: string | null = null,
): Promise<{ headers: unknown; body: string }> {
  const { url, requests } = await startReceiver();
  await deliver(testChannel('webhook', url, { secret }), message);
  return requests[0] ?? expect.unreachable('the webhook received no request');
}

const REQUESTS = readReleasedWebhooks('7a671a7c');

it.each(REQUESTS)('sends the webhook fields of 7a671a7c for an alert that $body.kind', async ({ body }) => {
  // Parsing drops the undocumented field `keys`.
  const alert = Alert.parse(body.alert);
  const cluster = new Scenario({ channels: [channel('webhook')] });
  const messages = [...cluster.stop('node-2').run(30), ...cluster.start('node-2').run(30)];
  const message = messages.find(({ kind }) => kind === body.kind) ?? expect.unreachable('no such message');
  const received = z.custom<AlertMessage>().parse(JSON.parse((await receive(message)).body));
  const typesOf = (object: object): object =>
    Object.fromEntries(Object.entries(object).map(([key, value]) => [key, typeof value]));
  expect(typesOf(received)).toMatchObject(typesOf(body));
  expect(typesOf(received.alert ?? {})).toEqual(typesOf(alert));
  expect(received).toMatchObject({
    id: `${received.alert?.id}-${body.kind}`,
    kind: body.kind,
    link: `https://rollcall.example.org/clusters/prod?at=${new Date(received.atMs).toISOString()}`,
    incidentLink: `https://rollcall.example.org/incidents/${received.incident?.id}`,
    alert: { level: 'degraded', members: ['node-2'] },
  });
});

/** Lists the path and type of each value. Null fits every type, so it is omitted. */
function fieldsOf(value: unknown, path = ''): string[] {
  if (typeof value !== 'object') return [`${path} ${typeof value}`];
  return Object.entries(value ?? {}).flatMap(([key, each]) => fieldsOf(each, `${path}.${key}`));
}

it('sends the webhook fields of d0e21adf for each kind of message', () => {
  const cluster = new Scenario({
    channels: [channel('webhook', { extraKinds: ['acknowledged', 'maintenance'] })],
  });
  const messages = [
    ...cluster.stop('node-2').run(30),
    ...cluster.acknowledge(),
    ...cluster.start('node-2').run(30),
  ];
  const { nowMs } = cluster;
  const run = { id: 'run', startedAtMs: nowMs, member: 'node-4', position: 1, total: 1, stepSinceMs: nowMs };
  cluster.overrides = {
    maintenanceRun: { ...run, step: 'gates', pause: { kind: 'gate', message: '', atMs: nowMs } },
  };
  messages.push(...cluster.run(1));
  for (const { body } of readReleasedWebhooks('d0e21adf'))
    expect(fieldsOf(messages.find(({ kind }) => kind === body.kind))).toEqual(
      expect.arrayContaining(fieldsOf(body)),
    );
});

it.each(LATER_RELEASES)('keeps the signatures of the webhooks of %s', async (release) => {
  const secret = ['7a671a7c', 'd0e21adf'].includes(release) ? 'throw-away-secret' : 'example';
  for (const { headers, body } of readReleasedWebhooks(release))
    expect((await receive(body, secret)).headers).toMatchObject(headers);
});
