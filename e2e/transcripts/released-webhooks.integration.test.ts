/**
 * Most fields of a webhook are optional, so no schema shows that one is no longer written. This test causes the
 * events that the releases recorded, and looks for each of their fields in the new messages.
 */

import { beforeAll, expect, test } from 'vitest';
import { createCephSensor } from '../../proxy/core/cluster/sensors/ceph-sensor.ts';
import { readSensors } from '../../proxy/core/cluster/sensors/sensor.ts';
import { createUsageSensors } from '../../proxy/core/cluster/sensors/usage.ts';
import { createInstanceUsage } from '../../proxy/core/cluster/state/instance-usage.ts';
import { createInstances } from '../../proxy/core/cluster/state/instances.ts';
import { instance, vitals } from '../../proxy/core/domain/testing/snapshots.ts';
import { MINUTE_MS } from '../../proxy/core/domain/time.ts';
import { ok } from '../../proxy/core/util/result.ts';
import type { AlertMessage } from '../../proxy/core/wire/alerts.ts';
import { buildUndeliveredMessage } from '../../proxy/features/alerts/messages.ts';
import { type CephScene, cephResponses } from '../../proxy/testing/ceph-metrics.ts';
import { Scenario as ScriptedCluster, channel } from '../../proxy/testing/incident-scenario.ts';
import { LATER_RELEASES, readReleasedWebhooks } from '../../proxy/testing/released.ts';
import { Runner } from '../simulation/runner.ts';
import type { Scenario, Step } from '../simulation/scenario.ts';
import { EVENTS, VARIANTS } from './events.ts';

const TIMEOUT_MS = 10 * MINUTE_MS;

/** Lists the path and type of each value. Null fits every type, so it is omitted. */
function fieldsOf(value: unknown, path: string): string[] {
  if (typeof value !== 'object') return value === undefined ? [] : [`${path} ${typeof value}`];
  if (Array.isArray(value)) return value.flatMap((each) => fieldsOf(each, `${path}[]`));
  if (value === null) return [];
  return Object.entries(value).flatMap(([key, each]) =>
    // The parameters of a problem depend on its code.
    fieldsOf(each, key === 'params' && 'code' in value ? `${String(value.code)}: params` : `${path}.${key}`),
  );
}

/** The fields inside `incident` and `account` depend on what happened, and the others on the kind of message. */
function fieldsOfMessage({ incident, account, ...rest }: AlertMessage): string[] {
  return [
    ...fieldsOf({ ...rest, incident: incident && true, account: account && true }, rest.kind),
    ...fieldsOf(incident, 'incident'),
    ...fieldsOf(account, 'account'),
  ];
}

function scenarioOf(name: string, steps?: Step[]): Scenario {
  const { scenario } = EVENTS[name] ?? VARIANTS[name] ?? expect.unreachable(`no event ${name}`);
  return { ...scenario, steps: steps ?? scenario.steps };
}

const SCENARIOS: readonly Scenario[] = [
  ...[
    'failed-restart',
    'reboot',
    'reboot-own-host',
    'daemon-down',
    'power-cut-healing',
    'healing-unseen',
    'slow-reboot',
    'upgrade',
    'failed-evacuation',
  ].map((name) => scenarioOf(name)),
  scenarioOf('container-crash', [
    ...[10, 80, 150].map((atS): Step => ({
      kind: 'instance-dies',
      atS,
      instance: 'redis',
      forS: 20,
    })),
    { kind: 'delete', atS: 250, instance: 'redis' },
  ]),
  scenarioOf('pool-full', [
    { kind: 'quiet', atS: 1, code: 'pool-unreadable', instance: 'backup', member: 'node-2', forS: 300 },
  ]),
];

async function simulatedMessages(): Promise<AlertMessage[]> {
  const runner = new Runner();
  const messages: AlertMessage[] = [];
  for (const scenario of SCENARIOS)
    messages.push(...(await runner.run(scenario)).log.messages.map(({ message }) => message));
  await runner.close();
  return messages;
}

/** The simulation has no `publicUrl`, and therefore no links. */
function messagesOfEachKind(): AlertMessage[] {
  const cluster = new ScriptedCluster({
    channels: [channel('webhook', { extraKinds: ['updated', 'acknowledged', 'maintenance'] })],
  });
  const messages = [
    ...cluster.stop('node-2').run(30),
    ...cluster.stop('node-4').run(90),
    ...cluster.start('node-4').run(120),
    ...cluster.acknowledge(),
    ...cluster.start('node-2').run(30),
  ];
  const { nowMs } = cluster;
  const run = { id: 'run', startedAtMs: nowMs, member: 'node-4', position: 1, total: 1, stepSinceMs: nowMs };
  cluster.overrides = {
    maintenanceRun: { ...run, step: 'gates', pause: { kind: 'gate', message: '', atMs: nowMs } },
  };
  const undelivered = messages.map((each) => buildUndeliveredMessage(each, 'mail', 'refused', nowMs));
  return [...messages, ...cluster.run(1), ...undelivered];
}

/** The simulation has neither Ceph nor volumes. A volume is full, Ceph stops I/O, and then its values stand still. */
async function storageMessages(): Promise<AlertMessage[]> {
  const cluster = new ScriptedCluster({ channels: [channel('webhook')] });
  const pools = [{ name: 'remote', driver: 'ceph', remote: true, usedBytes: 1, totalBytes: 9, members: 5 }];
  const database = {
    ...instance('db', 'node-1', { watch: true, pools: ['remote'] }),
    disks: [{ pool: 'remote', source: 'data', path: '/data' }],
    mounts: [{ device: 'data', path: '/data', type: 'ext4', size: 1e9, avail: 1e6, free: 1e6 }],
    cpuSeconds: 0,
    memoryTotalBytes: 100,
    memoryAvailableBytes: 50,
    oomKills: 0,
  };
  const instances = createInstances();
  instances.replace([database]);
  const usage = createInstanceUsage(instances.list, () => []);
  const usageSensors = createUsageSensors({ instances, usage });
  const ceph: CephScene = { checks: { PG_AVAILABILITY: 'HEALTH_WARN' }, pools: { remote: { pg_active: 0 } } };
  const cephSensor = createCephSensor({
    read: async () => cephResponses(ceph),
    onState: () => {},
    instances: instances.list,
    published: () => cluster.snapshot(),
    now: () => cluster.nowMs,
  });
  const messages: AlertMessage[] = [];
  for (let poll = 1; poll <= 40; poll += 1) {
    ceph.count = Math.min(poll, 10);
    usage.update('node-1', ok([database]), MINUTE_MS, cluster.nowMs);
    const snapshot = cluster.snapshot();
    const readings = {
      ...readSensors(usageSensors, snapshot),
      'ceph-health': cephSensor(snapshot, { ceph: { managers: [] } }),
    };
    const observed = { pools, readings };
    cluster.overrides = observed;
    // Lets the sensor receive the manager's response.
    await Promise.resolve();
    messages.push(...cluster.run(10));
  }
  return messages;
}

/** The simulation's pools reserve no space. */
function fullPoolMessages(): AlertMessage[] {
  const cluster = new ScriptedCluster({ channels: [channel('webhook')] });
  const fullestPool = { name: 'data', usedBytes: 95e9, totalBytes: 100e9, reservedBytes: 5e9 };
  return Array.from({ length: 90 }).flatMap(() => {
    cluster.memberOverrides = { 'node-2': { vitals: vitals({ poolsAtMs: cluster.nowMs, fullestPool }) } };
    return cluster.run(1);
  });
}

let written: ReadonlySet<string>;
beforeAll(async () => {
  const messages = [
    ...messagesOfEachKind(),
    ...fullPoolMessages(),
    ...(await storageMessages()),
    ...(await simulatedMessages()),
  ];
  written = new Set(messages.flatMap(fieldsOfMessage));
}, TIMEOUT_MS);

test.each(LATER_RELEASES)('writes every webhook field of %s', (release) => {
  const released = readReleasedWebhooks(release)
    .flatMap(({ body }) => fieldsOfMessage(body))
    // Only 7a671a7c sent this internal field, which neither its manual nor its OpenAPI document names.
    .filter((field) => !field.includes('.alert.keys[]'));
  expect([...new Set(released)].filter((field) => !written.has(field))).toEqual([]);
});
