/**
 * Most fields of a webhook are optional, so no schema shows that one is no longer written. This test causes the
 * events that the releases recorded, and looks for each of their fields in the new messages.
 */

import { assert, beforeAll, expect, test } from 'vitest';
import { createCephSensor } from '#core/cluster/sensors/ceph-sensor.ts';
import { readSensors } from '#core/cluster/sensors/sensor.ts';
import { createUsageSensors } from '#core/cluster/sensors/usage.ts';
import { createInstanceUsage } from '#core/cluster/state/instance-usage.ts';
import { createInstances } from '#core/cluster/state/instances.ts';
import type { ObservedSnapshot } from '#core/domain/instances/instance-evidence.ts';
import { RECOVERED } from '#core/domain/problems/recovery.ts';
import { instance, shuttingDownFor, vitals } from '#core/domain/testing/snapshots.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { ok } from '#core/util/result.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import { buildUndeliveredMessage } from '#features/alerts/messages.ts';
import { type CephScene, cephResponses } from '#testing/ceph-metrics.ts';
import { Scenario as ScriptedCluster, channel } from '#testing/incident-scenario.ts';
import { LATER_RELEASES, readReleasedWebhooks } from '#testing/released.ts';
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
    'power-cut-staggered',
    'host-dies',
    'reboot-start-fails',
    'upgrade-stalled',
    'forgotten-restore',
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

/** A member stops responding. Later, another responds but is reported as offline, although the clocks agree. */
function heartbeatMessages(): AlertMessage[] {
  const cluster = new ScriptedCluster({ channels: [channel('webhook', { extraKinds: ['acknowledged'] })] });
  const observed = {
    cluster: { ...cluster.snapshot().cluster, offlineThresholdMs: 20_000 },
    readings: { 'clock-skew': { symptoms: [], recovery: () => RECOVERED } },
  };
  cluster.overrides = observed;
  const messages = [
    ...cluster.stop('node-4').run(18),
    ...cluster.acknowledge(),
    ...cluster.run(12),
    ...cluster.start('node-4').run(120),
  ];
  const statusSince = { atMs: cluster.nowMs, witnessed: true };
  cluster.memberOverrides = { 'node-5': { status: 'Offline', statusSince } };
  return [...messages, ...cluster.run(90), ...cluster.acknowledge()];
}

/** The simulator ignores `boot.autostart.delay`. */
function queuedInstanceMessages(): AlertMessage[] {
  const cluster = new ScriptedCluster({ channels: [channel('webhook')] });
  const params = { pending: ['web'], pendingCount: 1, queuedBehind: 'db' };
  const workloads = new Map([['node-4', { since: { atMs: cluster.nowMs, witnessed: true }, params }]]);
  const observed: Partial<ObservedSnapshot> = {
    instanceEvidence: {
      ends: new Map(),
      hidden: new Set(),
      guestReboots: new Map(),
      undecided: new Map(),
      unread: [],
      workloads,
    },
  };
  cluster.overrides = observed;
  return [...cluster.stop('node-4').run(30), ...cluster.start('node-4').run(60)];
}

/** Two hosts boot one after the other. A message is sent in the seconds in which both are starting. */
function startingMessages(): AlertMessage[] {
  const cluster = new ScriptedCluster({ channels: [channel('webhook', { extraKinds: ['acknowledged'] })] });
  const { outage, ...disruption } = shuttingDownFor(0);
  assert(outage);
  cluster.stop('node-4', 'node-5').run(60);
  for (const name of ['node-4', 'node-5']) {
    const returned = { ...outage, silentSince: outage.since, restarted: true, backAtMs: cluster.nowMs };
    cluster.memberOverrides[name] = {
      status: 'Offline',
      disruption: { ...disruption, phase: 'starting', outage: returned },
    };
    cluster.start(name).run(2);
  }
  return cluster.acknowledge();
}

let written: ReadonlySet<string>;
beforeAll(async () => {
  const messages = [
    ...messagesOfEachKind(),
    ...fullPoolMessages(),
    ...startingMessages(),
    ...heartbeatMessages(),
    ...queuedInstanceMessages(),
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
