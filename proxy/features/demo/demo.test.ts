import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { firstSnapshot } from '#core/cluster/state/snapshot.ts';
import { entryReportedBy } from '#core/domain/account/deliveries.ts';
import { fromStoredValue } from '#core/domain/resources/metrics.ts';
import { availability } from '#core/domain/summary/availability.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import { listResolvedIncidents, readIncident } from '#core/history/read/incidents.ts';
import { createHistoryReader } from '#core/history/read/reader.ts';
import { createRecordParser } from '#core/history/read/record-parser.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { HistoryStore } from '#core/history/store.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import type { ChangeKind } from '#core/wire/change.ts';
import type { IncidentResponse, IncidentSummary } from '#core/wire/incident.ts';
import type { ReviewResponse } from '#core/wire/review.ts';
import { FIGURE_SERIES_NAMES } from '#core/wire/usage-series.ts';
import { collectExportData } from '../review/collect.ts';
import { toReviewResponse } from '../review/formats.ts';
import { readIncidentScope } from '../review/moments.ts';
import { type Demo, startDemo } from './demo.ts';
import { readOnce } from './read-once.ts';

const DAY_MS = 86_400_000;
const BEATS = { rollCallIntervalMs: 2000, probeIntervalMs: 2000 };

let demo: Demo;
let store: HistoryStore;
let endMs: number;

beforeAll(async () => {
  const opened = await openSqlite(':memory:');
  if (!opened.ok) throw new Error(opened.error.message);
  store = opened.value;
  demo = await startDemo(() => (endMs = Date.now()));
  expect(await demo.writeHistory(store, BEATS)).toBeNull();
});

afterAll(async () => {
  await demo.close();
  await store.close();
});

const pastOf = () =>
  createHistoryReader({
    store,
    cluster: 'demo',
    empty: (atMs) => firstSnapshot({ key: 'demo', name: 'demo', demo: true, ...BEATS }, atMs),
    runningOperations: () => [],
    onUnreadable: (rows) => expect(rows).toEqual([]),
    now: () => endMs,
  });

const parse = createRecordParser({ error: (details) => expect.fail(JSON.stringify(details)) });

/** Newest first. */
async function listIncidents(): Promise<IncidentSummary[]> {
  const filter = { clusters: ['demo'], severities: [], fromMs: undefined, toMs: undefined };
  return valueOf(await listResolvedIncidents(store, filter, { afterId: undefined, limit: 100 }, parse));
}

async function reviewOf(id: string): Promise<ReviewResponse & { incident: IncidentResponse }> {
  const incident = valueOf(await readIncident(store, id, parse));
  if (incident === null) throw new Error(`there is no incident ${id}`);
  const range = await readIncidentScope(pastOf(), incident, endMs);
  const data = valueOf(
    await collectExportData({ key: 'demo', history: pastOf() }, store, range, endMs, incident),
  );
  const { cluster } = firstSnapshot({ key: 'demo', name: 'demo', demo: true, ...BEATS }, endMs);
  const report = { ...range, ...data, ...BEATS, cluster, zone: 'UTC', links: [], madeAtMs: endMs };
  return { ...(await toReviewResponse(report)), incident };
}

describe('an incident of the demo', () => {
  test('has a moment before, during and after it', async () => {
    for (const { id } of await listIncidents())
      expect(Object.values((await reviewOf(id)).moments ?? [null]), id).not.toContain(null);
  });

  test('has a known outcome for each instance that its member was running', async () => {
    const reviews = await Promise.all((await listIncidents()).map(({ id }) => reviewOf(id)));
    const instances = reviews.flatMap((each) => each.instances).filter(({ effect }) => effect === 'unknown');
    expect(new Set(instances.map(({ outcome }) => outcome))).toEqual(
      new Set(['keptRunning', 'restarted', 'failed']),
    );
  });

  test('follows a failure through an acknowledgment and a reboot', async () => {
    const [latest] = await listIncidents();
    const { facts, log = [], lanes, incident } = await reviewOf(latest?.id ?? '');
    expect(facts).toMatchObject({
      trigger: { value: 'rowan stopped responding', detail: 'Its host rebooted' },
      longestOutage: { value: expect.stringContaining(lanes[1]?.subject.name ?? '?') },
      resolution: 'rowan and its 3 instances are back',
      resolutionHasActor: false,
    });
    expect(lanes.at(-1)?.label).toMatch(/13 min \d+ s/);
    expect(incident.acknowledgment?.by).toBe('ana');
    const changes = incident.deliveries.filter(({ kind }) => kind !== 'acknowledged');
    const reported = changes.toSorted((a, b) => a.atMs - b.atMs).map((each) => entryReportedBy(each, log));
    expect([reported[0], reported.at(-1)]).toEqual([log[0], log.at(-1)]);
    expect(reported).not.toContain(undefined);
  });
});

/** Returns the 40 minutes before the latest incident with this title, in whole steps of five minutes. */
async function timeBefore(title: RegExp): Promise<{ fromMs: number; toMs: number }> {
  const { startedAtMs = 0 } = (await listIncidents()).find((each) => title.test(each.title)) ?? {};
  const toMs = startedAtMs - (startedAtMs % 300_000);
  return { fromMs: toMs - 40 * 60_000, toMs };
}

describe('the lead-up in the demo', () => {
  test.each([
    [/^elm is/, 'render-1'],
    [/backup-2/, 'backup-2'],
  ])('of %s has a change to %s', async (title, subject) => {
    const query = { ...(await timeBefore(title)), kinds: ['lifecycle'] as const, limit: 100 };
    const event = expect.objectContaining({ action: 'instance-updated', subject });
    expect(valueOf(await pastOf().occurrences(query)).items).toContainEqual(
      expect.objectContaining({ event }),
    );
  });

  test('of a host failure has rising memory without gaps', async () => {
    const query = { ...(await timeBefore(/^elm is/)), members: ['elm'], stepMs: 60_000 };
    const read = async () => valueOf(await pastOf().samples({ ...query, metrics: ['memoryUsed'] }));
    await expect.poll(read, { timeout: 60_000 }).toHaveLength(40);
    const rows = await read();
    expect(rows.at(-1)?.max).toBeGreaterThan(1.1 * (rows[0]?.max ?? NaN));
  });

  test('of a host failure has instances that account for its memory', async () => {
    const { fromMs, toMs } = await timeBefore(/^elm is/);
    const read = async () => valueOf(await pastOf().usageOnMember('elm', fromMs, toMs));
    await expect.poll(read, { timeout: 60_000 }).toHaveLength(24);
    const points = await read();
    const query = { fromMs, toMs, members: ['elm'], metrics: ['memoryUsed'], stepMs: 300_000 };
    for (const { atMs, sum, count } of valueOf(await pastOf().samples(query))) {
      const bytes = points.reduce((all, each) => all + (each.atMs === atMs ? (each.memoryBytes ?? 0) : 0), 0);
      const share = bytes / fromStoredValue('memoryUsed', sum / count);
      expect(share).toBeGreaterThan(0.7);
      expect(share).toBeLessThan(1);
    }
    const render = valueOf(
      await pastOf().instanceUsage({ project: 'batch', name: 'render-1' }, fromMs, toMs),
    );
    expect([render[0], render.at(-1)].map((each) => each?.memoryLimits?.[0]?.bytes)).toEqual([
      4 * 2 ** 30,
      16 * 2 ** 30,
    ]);
  });

  test('of a crash has rising memory', async () => {
    const instance = { project: 'default', name: 'backup-2' };
    const query = { ...(await timeBefore(/backup-2/)), cluster: 'demo', instance };
    const read = async () => valueOf(await store.usage(query)).items;
    await expect.poll(read, { timeout: 60_000 }).toHaveLength(8);
    const points = await read();
    expect(points.at(-1)?.memoryBytes).toBeGreaterThan(1.25 * (points[0]?.memoryBytes ?? NaN));
  });
});

describe('the demo history', () => {
  test('has one quorum loss, with a matching verdict and a note', async () => {
    const past = pastOf();
    const statusHistory = await past.statusHistory(endMs - 30 * DAY_MS, endMs, endMs);
    if (!statusHistory.ok) throw new Error(statusHistory.error.message);
    const critical = statusHistory.value?.levels.filter(({ level }) => level === 'critical') ?? [];
    expect(critical).toHaveLength(1);
    const atMs = (critical[0]?.fromMs ?? 0) + 60_000;

    const then = await past.view(atMs);
    if (!then.ok) throw new Error(then.error.message);
    const { snapshot } = then.value.view;
    expect(snapshot.cluster.demo).toBe(true);
    expect(assess(snapshot, snapshot.observedAtMs).sentence).toMatch(/^Quorum is lost: 1 of 3 voters/);
    const notes = await store.notes('demo', atMs, atMs + 1, false);
    expect(notes).toMatchObject({ ok: true, value: [{ text: expect.stringContaining('Quorum lost') }] });
  });

  test('has a resolved incident for each outage', async () => {
    const incidents = await listIncidents();
    const minutesOf = (title: RegExp): number[] =>
      incidents
        .filter((incident) => title.test(incident.title))
        .map(({ startedAtMs, endedAtMs }) => Math.round(((endedAtMs ?? 0) - startedAtMs) / 60_000));
    expect(minutesOf(/quorum/i)).toEqual([7]);
    expect(minutesOf(/^elm is unreachable/)).toEqual([38, 12]);
    expect(minutesOf(/backup-2/)).toEqual([23]);
  });

  test('has outages, evacuations, a full pool and changes of the leader', async () => {
    const changes = await pastOf().changes({ fromMs: endMs - 30 * DAY_MS, toMs: endMs, limit: 1000 });
    if (!changes.ok) throw new Error(changes.error.message);
    const of = (kind: ChangeKind) => changes.value.items.filter((change) => change.kind === kind);
    const statuses = of('status').map(({ after }) => after);
    expect(statuses.filter((status) => status === 'Evacuated')).toHaveLength(3);
    expect(statuses.filter((status) => status === 'Offline').length).toBeGreaterThan(5);
    expect(of('leader').map(({ after }) => after)).toEqual(['ash', 'cedar']);
    expect(of('verdict').map(({ note }) => note)).toContainEqual(expect.stringMatching(/96\s?% full/));
  });

  test.each([28, 20, 1])(
    'is of LXD 6.10.3, with a leader and two other voters, %d days ago',
    async (days) => {
      const { cluster, members } = valueOf(await pastOf().view(endMs - days * DAY_MS)).view.snapshot;
      expect(cluster).toMatchObject({ product: 'lxd', serverVersion: '6.10.3' });
      expect(members.flatMap(({ roles }) => roles).toSorted()).toEqual([
        'database-leader',
        'database-standby',
        'database-standby',
        'database-voter',
        'database-voter',
      ]);
    },
  );

  test('has only the reboots of its story', async () => {
    const range = { fromMs: endMs - 30 * DAY_MS, toMs: endMs + 1, limit: 1000 };
    const reboots = valueOf(await pastOf().changes(range)).items.filter(({ kind }) => kind === 'reboot');
    expect(reboots.map(({ member }) => member)).toEqual(['rowan', 'elm', 'elm', 'cedar', 'birch']);
  });

  test('ends with the uptimes and last starts of the live cluster', async () => {
    const live = await readOnce(demo.cluster, { key: 'demo', name: 'demo', demo: true, ...BEATS });
    const days = live?.snapshot.members.map(({ vitals }) => ((vitals.uptimeS ?? 0) / 86_400).toFixed(1));
    expect(days?.slice(1)).toEqual(['25.3', '10.2', '0.4', '0.2']);
    const onRowan = live?.instances.filter(
      ({ location, status }) => location === 'rowan' && status === 'Running',
    );
    expect(onRowan?.map(({ lastUsedAtMs }) => ((endMs - (lastUsedAtMs ?? 0)) / DAY_MS).toFixed(1))).toEqual([
      '0.2',
      '0.2',
      '0.2',
    ]);
  });

  test('ends with the load and memory of the live cluster', async () => {
    const live = await readOnce(demo.cluster, { key: 'demo', name: 'demo', demo: true, ...BEATS });
    expect(live?.snapshot.members).toHaveLength(5);
    for (const { server_name, vitals } of live?.snapshot.members ?? []) {
      const range = { fromMs: endMs - 60_000, toMs: endMs, members: [server_name], stepMs: 60_000 };
      for (const [metric, value] of [
        ['load15', vitals.load?.[2]],
        ['memoryUsed', vitals.memory?.usedBytes],
      ] as const) {
        const read = async () => valueOf(await pastOf().samples({ ...range, metrics: [metric] }));
        await expect.poll(read, { timeout: 60_000 }).not.toEqual([]);
        const { sum = NaN, count = NaN } = (await read()).at(-1) ?? {};
        // A CI job can start in between.
        const tolerance = metric === 'load15' ? 1 : 3 * 2 ** 30;
        expect(Math.abs(fromStoredValue(metric, sum / count) - (value ?? NaN)), metric).toBeLessThan(
          tolerance,
        );
      }
    }
  });

  test.each([
    ['instance-problem', 'ash', 'instance-stopped', /backup-2 stopped .*without a request.*out of memory/],
    ['pool', 'cedar', 'pool-unavailable', /remote is unavailable on cedar\. 4 instances depend on it/],
  ])(
    'has one change of the kind %s on %s that degrades the cluster',
    async (kind, member, code, sentence) => {
      const changes = await pastOf().changes({ fromMs: endMs - 30 * DAY_MS, toMs: endMs, limit: 1000 });
      if (!changes.ok) throw new Error(changes.error.message);
      const [ended, began, ...others] = changes.value.items.filter(
        (change) => change.kind === kind && change.member === member,
      );
      expect([ended?.after, others]).toEqual([expect.stringContaining('no longer'), []]);
      const then = await pastOf().view((began?.atMs ?? 0) + 300_000);
      if (!then.ok) throw new Error(then.error.message);
      const { snapshot } = then.value.view;
      const verdict = assess(snapshot, snapshot.observedAtMs);
      expect(verdict).toMatchObject({ level: 'degraded', sentence: expect.stringMatching(sentence) });
      expect(verdict.reasons[0]?.code).toBe(code);
    },
  );

  test('ends healthy', async () => {
    const then = await pastOf().view(endMs);
    if (!then.ok) throw new Error(then.error.message);
    expect(assess(then.value.view.snapshot, endMs).level).toBe('ok');
  });

  test.each([0.01, 0.5, 29])('has instance usage %d days ago', async (days) => {
    const fromMs = Math.round(endMs - days * DAY_MS);
    const instance = { project: 'default', name: 'backup-2' };
    await expect
      .poll(() => store.usage({ cluster: 'demo', fromMs, toMs: fromMs + 1, instance }), { timeout: 60_000 })
      .toMatchObject({ value: { items: [{ member: 'ash', cpuCores: expect.any(Number) }] } });
  });

  test.each([0.01, 0.5, 29])(
    'has every series, and the sizes of stopped instances, %d days ago',
    async (days) => {
      const fromMs = Math.round(endMs - days * DAY_MS);
      const read = async () =>
        valueOf(await store.usage({ cluster: 'demo', fromMs, toMs: fromMs + 1 })).items;
      await expect.poll(read, { timeout: 60_000 }).not.toEqual([]);
      const points = await read();
      expect(FIGURE_SERIES_NAMES.filter((name) => !points.some((point) => point[name]))).toEqual([]);
      expect(points).toContainEqual(
        expect.objectContaining({ cpuCores: null, sizeBytes: expect.any(Number) }),
      );
      expect(points.filter((each) => each.cpuCores === null && each.processes !== undefined)).toEqual([]);
    },
  );

  test('has the last heartbeat time in the message of an Offline member', async () => {
    const changes = await pastOf().changes({ fromMs: endMs - 30 * DAY_MS, toMs: endMs, limit: 1000 });
    if (!changes.ok) throw new Error(changes.error.message);
    const offline = changes.value.items.filter(({ kind, after }) => kind === 'status' && after === 'Offline');
    expect(offline).not.toEqual([]);
    for (const { atMs, member } of offline) {
      const then = await pastOf().view(atMs);
      if (!then.ok) throw new Error(then.error.message);
      const { message = '' } =
        then.value.view.snapshot.members.find(({ server_name }) => server_name === member) ?? {};
      const [, day, time] =
        /^No heartbeat for 20\.\d+s \((\S+) ([\d:]+)[\d.]* \+0000 UTC\)$/.exec(message) ?? [];
      const sinceMs = atMs - Date.parse(`${day}T${time}Z`);
      expect(Math.floor(sinceMs / 1000)).toBe(20);
    }
  });

  test('has an availability between 99% and 100%', async () => {
    const [fromMs, toMs] = [endMs - 30 * DAY_MS, endMs];
    const statusHistory = await pastOf().statusHistory(fromMs, toMs, toMs);
    if (!statusHistory.ok || statusHistory.value === undefined) throw new Error('there are no statusHistory');
    const { cluster, members } = availability(statusHistory.value, fromMs, toMs);
    for (const share of [cluster.availableShare, members.find(({ member }) => member === 'elm')?.upShare]) {
      expect(share).toBeGreaterThan(0.99);
      expect(share).toBeLessThan(1);
    }
  });

  test('has past verdicts that match its timeline', async () => {
    const past = pastOf();
    const statusHistory = await past.statusHistory(endMs - 30 * DAY_MS, endMs, endMs);
    if (!statusHistory.ok) throw new Error(statusHistory.error.message);
    const levels = statusHistory.value?.levels ?? [];
    expect(levels.length).toBeGreaterThan(10);
    for (const [index, { fromMs, level }] of levels.entries()) {
      const atMs = Math.round((fromMs + (levels[index + 1]?.fromMs ?? endMs)) / 2);
      const then = await past.view(atMs);
      if (!then.ok) throw new Error(then.error.message);
      if (then.value.moment.blind?.cause === 'not-running') continue;
      const { snapshot } = then.value.view;
      expect([atMs, assess(snapshot, snapshot.observedAtMs).level]).toEqual([atMs, level]);
    }
  });
});

test('knows the downtime of every instance that the failed pool affected', async () => {
  const incidents = await Promise.all(
    (await listIncidents()).map(async ({ id }) => valueOf(await readIncident(store, id, parse))),
  );
  const incident = incidents.find((each) => each?.problems.some(({ cause }) => cause === 'pool-unavailable'));
  const { instances } = await reviewOf(incident?.id ?? '');
  expect(instances.length).toBeGreaterThan(0);
  expect(instances.filter(({ downtime }) => downtime === undefined)).toEqual([]);
});
