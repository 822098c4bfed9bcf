import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { DEFAULT_ALERTS } from '../core/config/options/alerts.ts';
import { deliver } from '../features/alerts/testing/delivery.ts';
import { METRIC_FAMILIES } from '../features/metrics/families.ts';
import { reloadGauges } from '../features/settings/reload-gauges.ts';
import { startSim } from '../sim/sim.ts';
import { testChannel } from '../testing/alert-channel.ts';
import { startReceiver } from '../testing/http-receiver.ts';
import { readPinned, readReleasedWebhooks } from '../testing/released.ts';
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
  const released = readPinned('metrics-names.txt').trim().split('\n');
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

it('keeps the signatures of the released webhooks', async () => {
  const { url, requests } = await startReceiver();
  const released = readReleasedWebhooks();
  for (const { body } of released) await deliver(testChannel('webhook', url, { secret: 'example' }), body);
  expect(requests).toMatchObject(released.map(({ headers }) => ({ headers })));
});
