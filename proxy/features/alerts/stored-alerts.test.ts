/** Alerting on real SQLite files: data of a released version, damaged rows and retention. */

import { writeFile } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import * as z from 'zod/mini';
import { snapshotOf } from '#core/domain/testing/snapshots.ts';
import { DAY_MS } from '#core/domain/time.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { HistoryStore } from '#core/history/store.ts';
import { execute } from '#core/history/testing/damage.ts';
import { makeScratch } from '#core/history/testing/scratch.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import type { Digests } from '#core/http/digests.ts';
import { ok } from '#core/util/result.ts';
import { Alert, AlertMessage, Silence } from '#core/wire/alerts.ts';
import { Incident } from '#core/wire/incident.ts';
import { AlertingHarness, listIncidents } from '#testing/alerting-harness.ts';
import { createTestClusters } from '#testing/clusters.ts';
import { channel } from '#testing/incident-scenario.ts';
import { type Release, readReleased, readReleasedJson } from '#testing/released.ts';
import { createDigestCheck } from './digest/schedule.ts';

const EXPECTED = z
  .object({ alerts: z.array(Alert), silences: z.array(Silence) })
  .parse(readReleasedJson('expected.json', '7a671a7c'));
const OPEN = EXPECTED.alerts.find(({ endedAtMs }) => endedAtMs === null);

/** Opens a copy of a released store after running `sql` on it. */
async function openReleased(release: Release, sql = ''): Promise<HistoryStore> {
  const scratch = await makeScratch();
  const file = scratch.path('rollcall.db');
  await writeFile(file, readReleased('rollcall.db', release));
  execute(file, sql);
  const store = valueOf(await openSqlite(file));
  onTestFinished(async () => {
    await store.close();
    await scratch.dispose();
  });
  return store;
}

/** Starts on the store of 7a671a7c, in which node-4 is down. */
async function startOnReleased(sql = '') {
  const store = await openReleased('7a671a7c', sql);
  const test = new AlertingHarness();
  test.cluster.nowMs = (OPEN?.beganAtMs ?? 0) + 60_000;
  test.cluster.stop('node-4');
  const cluster = {
    key: 'lxd',
    view: () => ({ snapshot: test.cluster.snapshot() }),
    members: { instances: { annotated: () => null } },
    showIncident: () => {},
  };
  const start = () =>
    test.start([channel('webhook', { name: 'hook' })], { store, clusters: { all: () => [cluster] } });
  return { test, store, start, alerting: await start() };
}

it('continues the open alert, the silence and the queued message of 7a671a7c', async () => {
  const { test, start, alerting } = await startOnReleased();
  expect(alerting.state()).toMatchObject(EXPECTED);
  await test.pass(60);
  await expect.poll(() => alerting.state().channels[0]?.waiting).toBe(0);
  await test.pass(5);
  await alerting.stop();
  const restarted = await start();
  test.cluster.start('node-4');
  await test.pass(30);
  await expect
    .poll(() => test.received.map(({ id }) => id))
    .toEqual([`${OPEN?.id}-began`, `${OPEN?.id}-ended`]);
  expect(await listIncidents(restarted, { clusters: ['lxd'] })).toMatchObject([
    { id: OPEN?.id, startedAtMs: OPEN?.beganAtMs, endedAtMs: expect.any(Number) },
  ]);
  expect(test.logged).toEqual([]);
});

it('continues the open incident of d0e21adf with the same ID, without notifying it again', async () => {
  const { incidents, alerts, silences, undelivered } = z
    .object({
      incidents: z.tuple([Incident], Incident),
      alerts: z.tuple([Alert], Alert),
      silences: z.array(Silence),
      undelivered: z.object({ message: AlertMessage }),
    })
    .parse(readReleasedJson('expected.json', 'd0e21adf'));
  const [open] = incidents;
  const store = await openReleased('d0e21adf');
  const test = new AlertingHarness();
  test.cluster.nowMs = open.startedAtMs;
  test.cluster.stop('node-2').nowMs += 60_000;
  const cluster = {
    key: 'lxd',
    view: () => ({ snapshot: test.cluster.snapshot() }),
    members: { instances: { annotated: () => null } },
    showIncident: () => {},
  };
  const hook = channel('webhook', { name: 'hook', extraKinds: ['updated', 'acknowledged', 'reminder'] });
  const alerting = await test.start([hook], { store, clusters: { all: () => [cluster] } });
  await test.pass(60);
  expect(alerting.state()).toMatchObject({ alerts, silences });
  expect(valueOf(await alerting.incidents.get(open.id))).toMatchObject(open);

  test.cluster.start('node-2');
  await test.pass(30);
  await expect.poll(() => test.kinds('hook')).toContain('ended');
  expect(test.received).toMatchObject([
    undelivered.message,
    { id: `${alerts[0].id}-ended`, incident: { id: open.id } },
  ]);
  expect(await listIncidents(alerting, { clusters: ['lxd'] })).toMatchObject(
    incidents.map(({ id }) => ({ id, endedAtMs: expect.any(Number) })),
  );
  expect(test.logged).toEqual([]);
});

it('sends the queued messages of 9add86ba once, to the recipients that lack them', async () => {
  const { incidents, undelivered, undeliveredMail } = z
    .object({
      incidents: z.tuple([Incident], Incident),
      undelivered: z.object({ message: AlertMessage }),
      undeliveredMail: z.array(z.unknown()),
    })
    .parse(readReleasedJson('expected.json', '9add86ba'));
  const [{ id, startedAtMs, acknowledgment }] = incidents;
  const test = new AlertingHarness();
  test.cluster.nowMs = startedAtMs;
  test.cluster.stop('node-2').nowMs += 60_000;
  const cluster = {
    key: 'lxd',
    view: () => ({ snapshot: test.cluster.snapshot() }),
    members: { instances: { annotated: () => null } },
    showIncident: () => {},
  };
  const to = ['oncall', 'archive', 'former'].map((name) => `${name}@example.org`);
  const sent: Record<string, unknown[]> = { hook: [], mail: [] };
  const alerting = await test.start(
    [
      channel('webhook', { name: 'hook', extraKinds: ['acknowledged'] }),
      channel('email', { name: 'mail', to }),
    ],
    {
      store: await openReleased('9add86ba'),
      clusters: { all: () => [cluster] },
      send: async ({ name }, message, _signal, options) =>
        ok(void sent[name]?.push(name === 'mail' ? [options?.recipients, message.title] : message)),
    },
  );
  await test.pass(60);
  await expect.poll(() => alerting.state().channels.map(({ waiting }) => waiting)).toEqual([0, 0]);
  expect(sent).toEqual({ hook: [undelivered.message], mail: undeliveredMail });
  expect(await listIncidents(alerting, { clusters: ['lxd'], state: 'open' })).toMatchObject([
    { id, startedAtMs, acknowledgment },
  ]);
});

const OvertakenAlert = z.object({
  incidents: z.tuple([Incident], Incident),
  alerts: z.tuple([Alert], Alert),
  silences: z.array(Silence),
  undelivered: z.object({ message: AlertMessage }),
  repeated: z.tuple([z.string()]),
});

it.each([
  ['aa509cd3', 'after the message that it overtook', ''],
  ['f6ef6b6d', 'after the message that it overtook', ''],
  [
    'aa509cd3',
    'if the overtaken message was delivered just before the upgrade',
    `delete from records where kind = 'message' and id like '%-began %'`,
  ],
] as const)(
  'continues the incident of %s, and repeats its acknowledgment once %s',
  async (release, _when, sql) => {
    const expected = OvertakenAlert.parse(readReleasedJson('expected.json', release));
    const { incidents, alerts, silences } = expected;
    const first = sql === '' ? [expected.undelivered.message.id] : [];
    // An acknowledgment belongs to the incident. Only the overtaken message shows that it corrects no alert.
    const repeated = expected.repeated.map((each) => (sql === '' ? each : `${each}-repeat-0`));
    const [{ id, startedAtMs, acknowledgment, history }] = incidents;
    const store = await openReleased(release, sql);
    const test = new AlertingHarness();
    test.cluster.nowMs = startedAtMs;
    test.cluster.stop('node-2').nowMs += 60_000;
    const cluster = {
      key: 'lxd',
      view: () => ({ snapshot: test.cluster.snapshot() }),
      members: { instances: { annotated: () => null } },
      showIncident: () => {},
    };
    const hook = channel('webhook', { name: 'hook', extraKinds: ['acknowledged'] });
    const start = () => test.start([hook], { store, clusters: { all: () => [cluster] } });
    const alerting = await start();
    await test.pass(60);
    await expect.poll(() => test.received.map((each) => each.id)).toEqual([...first, ...repeated]);
    expect(alerting.state()).toMatchObject({ alerts, silences, channels: [{ waiting: 0 }] });

    await test.pass(5);
    await alerting.stop();
    const restarted = await start();
    test.cluster.start('node-2');
    await test.pass(30);
    await expect
      .poll(() => test.received.map((each) => each.id))
      .toEqual([...first, ...repeated, `${alerts[0].id}-ended`]);
    expect(valueOf(await restarted.incidents.get(id))).toMatchObject({
      startedAtMs,
      endedAtMs: expect.any(Number),
      acknowledgment,
      history: expect.arrayContaining(history),
    });
    expect(await listIncidents(restarted, { clusters: ['lxd'] })).toHaveLength(incidents.length);
    expect(test.logged).toEqual([]);
  },
);

it('delivers the queued acknowledgment of 1f0b1b14, and resolves its incident', async () => {
  const { range, incidents, alerts, queued } = z
    .object({
      range: z.object({ to: z.string() }),
      incidents: z.tuple(
        [z.pick(Incident, { id: true, startedAtMs: true, acknowledgment: true })],
        z.unknown(),
      ),
      alerts: z.tuple([z.pick(Alert, { id: true })], z.unknown()),
      queued: z.object({ hook: z.tuple([z.string()]) }),
    })
    .parse(readReleasedJson('expected.json', '1f0b1b14'));
  const [open] = incidents;
  const test = new AlertingHarness();
  test.cluster.nowMs = open.startedAtMs;
  test.cluster.stop('node-3').nowMs = Date.parse(range.to);
  const cluster = {
    key: 'lxd',
    view: () => ({ snapshot: test.cluster.snapshot() }),
    members: { instances: { annotated: () => null } },
    showIncident: () => {},
  };
  const hook = channel('webhook', { name: 'hook', extraKinds: ['acknowledged'] });
  const store = await openReleased('1f0b1b14');
  const alerting = await test.start([hook], { store, clusters: { all: () => [cluster] } });
  const receivedIds = () => test.received.map(({ id }) => id);
  await test.pass(60);
  await expect.poll(receivedIds).toEqual(queued.hook);

  test.cluster.start('node-3');
  await test.pass(30);
  await expect.poll(receivedIds).toEqual([...queued.hook, `${alerts[0].id}-ended`]);
  expect(valueOf(await alerting.incidents.get(open.id))).toMatchObject({
    ...open,
    endedAtMs: expect.any(Number),
  });
  expect(test.logged).toEqual([]);
});

it('continues the daily digest of 1f0b1b14 where the last one ended', async () => {
  const { digestTimes } = z
    .object({ digestTimes: z.tuple([z.object({ fromMs: z.number(), dueMs: z.number() })]) })
    .parse(readReleasedJson('expected.json', '1f0b1b14'));
  const [{ fromMs, dueMs }] = digestTimes;
  const empty = { lines: [], more: [], count: 0, notes: [] };
  const digests = vi.fn<Digests>(async () => ok({ fromMs, toMs: dueMs, worthALook: empty, happened: empty }));
  const send = vi.fn(async () => ok(undefined));
  let nowMs = dueMs - 1;
  const check = createDigestCheck({
    channels: [channel('slack', { name: 'chat', digest: 'daily' })],
    store: await openReleased('1f0b1b14'),
    clusters: createTestClusters([snapshotOf()]),
    digests,
    keyFigures: async () => ok([]),
    send,
    publicUrl: null,
    timeZone: 'Europe/Berlin',
    isActive: () => true,
    log: { error: vi.fn(), warn: vi.fn() },
    now: () => nowMs,
  });
  await check();
  expect(send).not.toHaveBeenCalled();
  nowMs = dueMs;
  await check();
  expect(send).toHaveBeenCalledOnce();
  expect(digests.mock.calls.map(([{ lengthMs }]) => lengthMs)).toEqual([dueMs - fromMs]);
});

it('logs and counts each unreadable row once, and reads the others', async () => {
  const { test, alerting } = await startOnReleased(`
    insert into records values
      ('silence', 'torn', 1, null, '{"id":'),
      ('silence', 'newer', 2, null, '{"id": 7}'),
      ('incident-state', 'lxd', 3, null, 'null')`);
  await alerting.refresh();
  expect(alerting.state()).toMatchObject(EXPECTED);
  expect(test.logged.map((line) => JSON.parse(line)[0])).toMatchObject([
    { id: 'lxd', count: 1 },
    { id: 'torn', problem: 'invalid JSON', count: 2 },
    { id: 'newer', count: 3 },
  ]);
});

it('limits a stored silence to a time that a Date can represent', async () => {
  const { alerting } = await startOnReleased(
    `update records set body = json_set(body, '$.toMs', ${Number.MAX_SAFE_INTEGER}) where kind = 'silence'`,
  );
  expect(alerting.state().silences.map(({ toMs }) => new Date(toMs).getUTCFullYear())).toEqual([9999]);
});

it('keeps a resolved incident as long as changes', async () => {
  const { test, store, alerting } = await startOnReleased();
  test.cluster.start('node-4');
  await test.pass(30);
  await expect.poll(() => test.kinds('hook')).toContain('ended');
  const countAfter = async (days: number): Promise<number> => {
    while (valueOf(await store.upkeep(DEFAULT_RETENTION, test.cluster.nowMs + days * DAY_MS)));
    return (await listIncidents(alerting, { clusters: ['lxd'] })).length;
  };
  expect(await countAfter(399)).toBe(1);
  expect(await countAfter(401)).toBe(0);
  expect(valueOf(await alerting.incidents.get(OPEN?.id ?? ''))).toBeNull();
});
