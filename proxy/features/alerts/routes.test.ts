import { describe, expect, it, onTestFinished } from 'vitest';
import { createOpenAuthenticator } from '#core/auth/authenticator.ts';
import { OPEN_VIEWER, type Viewer } from '#core/auth/viewer.ts';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { DEFAULT_ALERTS } from '#core/config/options/alerts.ts';
import { NOW_MS, instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import { instanceKind, instanceName, memberLane } from '#core/history/facts.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { incidentRecords } from '#core/history/read/incidents.ts';
import type { PastIncident } from '#core/history/stored/incident-records.ts';
import { batch, change, fact } from '#core/history/testing/batches.ts';
import { ok } from '#core/util/result.ts';
import { AlertsResponse } from '#core/wire/alerts.ts';
import { IncidentTotals, RepeatedSubjects } from '#core/wire/incident-totals.ts';
import { IncidentResponse, IncidentsResponse } from '#core/wire/incident.ts';
import { EarlierIncidents } from '#core/wire/lead-up.ts';
import { testChannel } from '#testing/alert-channel.ts';
import { AlertingHarness, STORE_DOWN } from '#testing/alerting-harness.ts';
import { makeApp } from '#testing/app.ts';
import { makeHistory } from '#testing/history.ts';

// No test sends to these channels.
const CHANNELS = [
  testChannel('webhook', 'http://127.0.0.1:1/', { name: 'prod-pager', clusters: ['prod'] }),
  testChannel('webhook', 'http://127.0.0.1:1/', { name: 'everything' }),
];
const SILENCE = {
  cluster: 'prod',
  member: 'node-2',
  fromMs: NOW_MS,
  toMs: NOW_MS + HOUR_MS,
  why: 'new disk',
};

const recurring = (fields: object = {}): object => ({
  fromMs: undefined,
  toMs: undefined,
  repeat: { weekdays: ['sat', 'sun'], time: '02:00', durationMinutes: 90, timeZone: 'UTC', ...fields },
});

/** Lasts for an hour. Every third one is critical, and every second one is in `lab`. */
const pastIncident = (index: number): PastIncident => ({
  id: `past-${index}`,
  cluster: index % 2 === 0 ? 'prod' : 'lab',
  title: 'node-2 is offline',
  severity: index % 3 === 0 ? 'critical' : 'degraded',
  currentSeverity: null,
  startedAtMs: NOW_MS - (index + 2) * HOUR_MS,
  endedAtMs: NOW_MS - (index + 1) * HOUR_MS - 1,
  acknowledgment: null,
  problems: [
    {
      key: 'instance',
      subject: { kind: 'instance', name: `db-${index % 110}`, project: 'shop', member: `host-${index}` },
      cause: 'instance-stopped',
      severity: 'degraded',
      text: 'An instance is stopped',
      startedAtMs: NOW_MS - (index + 2) * HOUR_MS,
      witnessed: true,
      endedAtMs: NOW_MS - (index + 1) * HOUR_MS - 1,
    },
  ],
  history: [],
});

/** Serves `prod`, which has an open incident with two deliveries, and `lab`. */
async function start(pastCount = 4, reads: Partial<HistoryReader> = {}) {
  const test = new AlertingHarness();
  const earlier = await test.start(CHANNELS);
  test.cluster.stop('node-4');
  await test.pass(30);
  const openId = earlier.shown()?.id ?? '';
  await earlier.stop();
  const past = Array.from({ length: pastCount }, (_, index) => pastIncident(index));
  await test.store.putRecords(past.flatMap(incidentRecords), NOW_MS);
  const audited: string[] = [];
  let viewer: Viewer = { ...OPEN_VIEWER, name: 'ana' };
  const lab = snapshotOf();
  const history = await makeHistory(reads);
  onTestFinished(() => history.store.close());
  const app = await makeApp({
    history,
    snapshots: [test.cluster.snapshot(), { ...lab, cluster: { ...lab.cluster, key: 'lab' } }],
    partsOf() {
      const members = createMemberDetails();
      return {
        members: {
          ...members,
          allInstances: () => ({ ...members.allInstances(), value: [instance('web-1', 'node-1')] }),
        },
      };
    },
    store: {
      ...test.store,
      notes: history.store.notes,
      addAudit: async ({ kind }) => ok(void audited.push(kind)),
    },
    config: { alerts: { ...DEFAULT_ALERTS, channels: CHANNELS } },
    access: { ...createOpenAuthenticator(), viewerOf: () => viewer },
    now: () => test.cluster.nowMs,
  });
  onTestFinished(() => app.close());
  const write = (method: 'POST' | 'DELETE', url: string, payload?: object) =>
    app.inject({ method, url, headers: { 'x-rollcall': '1' }, ...(payload && { payload }) });
  const list = async (query = '') =>
    IncidentsResponse.parse((await app.inject(`/api/incidents?${query}`)).json());
  const ids = async (query = '') => (await list(query)).items.map(({ id }) => (id === openId ? 'open' : id));
  const actAs = (overrides: Partial<Viewer>): void => void (viewer = { ...viewer, ...overrides });
  return { app, store: test.store, addNote: history.store.addNote, openId, audited, write, list, ids, actAs };
}

describe('GET /api/incidents', () => {
  it('lists open incidents first, and applies the filters', async () => {
    const { ids } = await start();
    const at = (hoursAgo: number): string => new Date(NOW_MS - hoursAgo * HOUR_MS).toISOString();
    expect(await ids()).toEqual(['open', 'past-0', 'past-1', 'past-2', 'past-3']);
    expect(await ids('state=open')).toEqual(['open']);
    expect(await ids('state=resolved&cluster=prod')).toEqual(['past-0', 'past-2']);
    expect(await ids('severity=critical')).toEqual(['past-0', 'past-3']);
    expect(await ids(`from=${at(3.5)}&to=${at(2.5)}`)).toEqual(['past-1', 'past-2']);
  });

  it.each([
    ['limit=1', 4, 5],
    ['limit=70&severity=critical', 500, 167],
    ['limit=1&q=db-0', 230, 3],
  ])('returns every incident once when paging with %s', async (query, stored, expected) => {
    const { list } = await start(stored);
    let page = await list(query);
    expect((await list(`${query}&total=true`)).total).toBe(expected);
    const seen = page.items.map(({ id }) => id);
    while (page.next !== null) {
      page = await list(`${query}&cursor=${page.next}`);
      seen.push(...page.items.map(({ id }) => id));
    }
    expect([seen.length, new Set(seen).size]).toEqual([expected, expected]);
  });

  it('finds incidents by member or instance, and describes their impact', async () => {
    const { ids, list } = await start();
    expect(await ids('q=node-4')).toEqual(['open']);
    expect(await ids('q=+HOST-2')).toEqual(['past-2']);
    expect(await ids('q=shop/db&cluster=lab')).toEqual(['past-1', 'past-3']);
    expect(await ids('q=.*')).toEqual([]);
    expect((await list('impact=true')).items[1]).toMatchObject({
      pastTitle: expect.stringMatching(/^shop\/db-0 stopped unexpectedly, and was down/),
      impact: 'Server: host-0.',
    });
  });

  it('rejects invalid parameters', async () => {
    const { app } = await start();
    for (const query of ['cursor=x', 'limit=0', 'from=today', 'severity=bad', 'state=new', 'cluster=none'])
      expect([query, (await app.inject(`/api/incidents?${query}`)).statusCode]).toEqual([query, 400]);
  });

  it('serves only open incidents while the store is unavailable', async () => {
    const { app, store, ids } = await start();
    store.fail(STORE_DOWN);
    expect(await ids('state=open&impact=true')).toEqual(['open']);
    expect((await app.inject('/api/incidents')).statusCode).toBe(503);
    expect(await ids('state=open')).toEqual(['open']);
  });
});

it('returns the latest end of an incident, even if another one started later', async () => {
  const { app, store } = await start();
  const last = async (): Promise<unknown> => (await app.inject('/api/clusters/prod/last-incident')).json();
  expect(await last()).toEqual({ endedAtMs: pastIncident(0).endedAtMs });
  await store.putRecords(incidentRecords({ ...pastIncident(8), endedAtMs: NOW_MS }), NOW_MS);
  expect(await last()).toEqual({ endedAtMs: NOW_MS });
});

function outageOf(name: string, index: number): PastIncident {
  const incident = pastIncident(index);
  const subject = { kind: 'member', name, member: name } as const;
  const fields = { key: `member-down/${name}`, cause: 'member-down', subject };
  return { ...incident, problems: incident.problems.map((each) => ({ ...each, ...fields })) };
}

async function startWith(incidents: PastIncident[], pastCount = 0) {
  const started = await start(pastCount);
  await started.store.putRecords(incidents.flatMap(incidentRecords), NOW_MS);
  const read = (id: string) => started.app.inject(`/api/incidents/${id}/earlier`);
  const earlier = async (id: string) => EarlierIncidents.parse((await read(id)).json()).items;
  return { ...started, read, earlier };
}

describe('the totals of a range', () => {
  const range = `from=${new Date(NOW_MS - 300 * HOUR_MS).toISOString()}`;

  it('cover every incident, and count an instance once', async () => {
    const { app } = await start(250);
    const { clusters } = IncidentTotals.parse((await app.inject(`/api/incident-totals?${range}`)).json());
    expect(clusters.map(({ cluster, incidents }) => [cluster, incidents.length])).toEqual([
      ['prod', 126],
      ['lab', 125],
    ]);
    expect(clusters[1]).toMatchObject({
      length: { minMs: 125 * (HOUR_MS - 1), maxMs: 125 * (HOUR_MS - 1) },
      longest: { minMs: HOUR_MS - 1 },
      instances: { down: 55, isLowerBound: false },
    });
    expect(clusters[0]?.longest.maxMs).toBeNull();
  });

  it('have only a mark for an incident without data, unless a server was down throughout', async () => {
    const { app, store } = await start(0, { levels: async (fromMs) => ok([{ fromMs, level: 'unknown' }]) });
    await store.putRecords([outageOf('h1', 0), pastIncident(2)].flatMap(incidentRecords), NOW_MS);
    const { clusters } = IncidentTotals.parse((await app.inject(`/api/incident-totals?${range}`)).json());
    const { startedAtMs } = pastIncident(2);
    expect(clusters[0]?.incidents.slice(0, 2).map(({ known }) => known)).toEqual([
      [{ fromMs: startedAtMs, toMs: startedAtMs }],
      undefined,
    ]);
  });

  it('list the subjects of several incidents, the most frequent first', async () => {
    const { app } = await start(222);
    const subjects = async (query: string) =>
      RepeatedSubjects.parse((await app.inject(`/api/incident-subjects?${query}`)).json()).items;
    const items = await subjects(range);
    expect(items).toHaveLength(110);
    expect(items.slice(0, 3)).toMatchObject([
      { cluster: 'prod', subject: { name: 'db-0' }, incidents: 3, length: { minMs: 3 * (HOUR_MS - 1) } },
      { cluster: 'lab', subject: { name: 'db-1' }, incidents: 3 },
      { incidents: 2 },
    ]);
    expect(await subjects('')).toEqual([]);
  });

  it.each(['incident-totals', 'incident-subjects'])(
    'of %s omit hidden clusters, and fail without the store',
    async (route) => {
      const { app, actAs, store } = await start(120);
      actAs({ clusters: ['lab'] });
      const { body } = await app.inject(`/api/${route}?${range}`);
      expect([body.includes('"lab"'), body.includes('"prod"')]).toEqual([true, false]);
      expect((await app.inject(`/api/${route}?cluster=prod`)).statusCode).toBe(400);
      store.fail(STORE_DOWN);
      expect((await app.inject(`/api/${route}`)).statusCode).toBe(503);
    },
  );
});

describe('GET /api/incidents/:id/earlier', () => {
  it('omits later incidents, other clusters and similar names', async () => {
    const { earlier } = await startWith([
      ...[0, 2, 3, 6].map((index) => outageOf('h1', index)),
      outageOf('h10', 4),
    ]);
    expect(await earlier('past-2')).toMatchObject([{ id: 'past-6' }]);
    expect(await earlier('past-4')).toEqual([]);
  });

  it('follows a renamed member, and not a new one with its old name', async () => {
    const { app, earlier, store, ids } = await startWith([
      outageOf('h1', 0),
      outageOf('rack-7', 2),
      outageOf('h1', 6),
      outageOf('rack-7', 8),
    ]);
    const renamed = { kind: 'member-renamed', member: 'rack-7', before: 'h1', after: 'rack-7' } as const;
    await store.write(batch(1, NOW_MS, { changes: [change(1, pastIncident(4).startedAtMs, renamed)] }));
    expect(await earlier('past-2')).toMatchObject([{ id: 'past-6' }]);
    expect(await earlier('past-0')).toEqual([]);
    expect(await ids('q=rack-7')).toEqual(['past-2', 'past-6', 'past-8']);
    expect((await app.inject('/api/incident-subjects')).json().items).toMatchObject([
      { subject: { name: 'rack-7' }, incidents: 2 },
    ]);
  });

  it('follows a renamed instance', async () => {
    const { earlier, store } = await startWith([], 8);
    const atMs = pastIncident(2).startedAtMs;
    const renamed = instance('db-0', 'h1', {
      project: 'shop',
      formerly: { project: 'shop', name: 'db-4', atMs },
    });
    const facts = [
      fact(memberLane('h1'), 0, { status: 'Online', ours: 'answering' }, 'lane'),
      fact(instanceName(renamed), atMs, renamed, instanceKind('h1')),
    ];
    expect(await earlier('past-0')).toEqual([]);
    await store.write(batch(1, NOW_MS, { facts }));
    expect(await earlier('past-0')).toMatchObject([{ id: 'past-4' }]);
  });

  it.each([
    ['matches by name if the records of the former name were deleted', false, [{ id: 'past-4' }]],
    ['omits an earlier instance whose name this one has taken', true, []],
  ])('%s', async (_title, hasRecords, expected) => {
    const { earlier, store } = await startWith([
      pastIncident(0),
      { ...pastIncident(4), problems: pastIncident(0).problems },
    ]);
    const atMs = pastIncident(2).startedAtMs;
    const former = instance('temporary', 'h1', { project: 'shop' });
    const renamed = { ...former, name: 'db-0', formerly: { project: 'shop', name: former.name, atMs } };
    const facts = [
      fact(memberLane('h1'), 0, { status: 'Online', ours: 'answering' }, 'lane'),
      fact(instanceName(renamed), atMs, renamed, instanceKind('h1')),
      ...(hasRecords ? [fact(instanceName(former), 0, former, instanceKind('h1'))] : []),
    ];
    await store.write(batch(1, NOW_MS, { facts }));
    expect(await earlier('past-0')).toMatchObject(expected);
  });

  it('includes an incident that also had other subjects', async () => {
    const problems = ['h1', 'h2'].flatMap((name) => outageOf(name, 2).problems);
    const { earlier } = await startWith([outageOf('h1', 0), { ...pastIncident(2), problems }]);
    expect(await earlier('past-0')).toMatchObject([{ id: 'past-2' }]);
  });

  it('finds the latest five among many others, also for an open incident', async () => {
    const indexes = [0, 198, 200, 202, 410, 412];
    const { earlier, openId } = await startWith(
      indexes.map((index) => outageOf('node-4', index)),
      420,
    );
    expect(await earlier(openId)).toMatchObject(
      indexes.slice(0, 5).map((index) => ({ id: `past-${index}` })),
    );
  });

  it('counts the notes from the start of an incident to its end', async () => {
    const { earlier, addNote } = await startWith([0, 2, 4].map((index) => outageOf('h1', index)));
    const { startedAtMs, endedAtMs } = pastIncident(2);
    const note = { toMs: null, text: 'Fan', author: null, createdAtMs: NOW_MS, editedAtMs: NOW_MS };
    for (const fromMs of [startedAtMs, endedAtMs ?? 0]) await addNote('prod', { ...note, fromMs });
    expect(await earlier('past-0')).toMatchObject([{ noteCount: 2 }, { noteCount: 0 }]);
  });

  it('treats the incident of a hidden cluster as unknown', async () => {
    const { read, actAs } = await startWith([], 2);
    actAs({ role: 'viewer', clusters: ['lab'] });
    const responses = await Promise.all(['past-1', 'past-0', 'none', '%00'].map(read));
    expect(responses.map(({ statusCode }) => statusCode)).toEqual([200, 404, 404, 404]);
  });

  it('fails instead of finding none while the store is unavailable', async () => {
    const { read, store, openId } = await startWith([]);
    store.fail(STORE_DOWN);
    expect((await read(openId)).statusCode).toBe(503);
  });
});

describe('acknowledging', () => {
  it('records the user and the comment, and is audited', async () => {
    const { write, openId, audited } = await start();
    const response = await write('POST', `/api/incidents/${openId}/acknowledge`, {
      comment: '語'.repeat(500),
    });
    const { acknowledgment, history } = IncidentResponse.parse(response.json());
    expect(acknowledgment).toMatchObject({ by: 'ana', comment: '語'.repeat(500) });
    expect(history.at(-1)?.kind).toBe('acknowledged');
    expect(audited).toEqual(['incident-acknowledged']);
  });

  it('fails for resolved and unknown incidents, without the store, and for viewers', async () => {
    const { write, openId, store, actAs, audited } = await start();
    const statusOf = async (id: string) =>
      (await write('POST', `/api/incidents/${id}/acknowledge`, {})).statusCode;
    expect([await statusOf('past-0'), await statusOf('none')]).toEqual([409, 404]);
    store.fail(STORE_DOWN);
    expect(await statusOf(openId)).toBe(503);
    actAs({ role: 'viewer' });
    expect(await statusOf(openId)).toBe(403);
    expect(audited).toEqual([]);
  });
});

describe('silences', () => {
  it('can recur, and end completely after a repeated request', async () => {
    const { app, write } = await start();
    const create = (weekdays: string[]) =>
      write('POST', '/api/alerts/silences', { ...SILENCE, ...recurring({ weekdays }) });
    const listed = async () => (await app.inject('/api/alerts')).json().silences;
    const { id } = (await create(['sat', 'sun'])).json();
    await create(['sun', 'sat']);
    expect(await listed()).toMatchObject([{ id, repeat: { weekdays: ['sat', 'sun'] } }]);
    await write('DELETE', `/api/alerts/silences/${id}`);
    expect(await listed()).toEqual([]);
  });

  it('are hidden from viewers', async () => {
    const { app, write, actAs } = await start();
    expect((await write('POST', '/api/alerts/silences', SILENCE)).statusCode).toBe(201);
    actAs({ role: 'viewer' });
    expect((await app.inject('/api/alerts')).json().silences).toEqual([]);
  });

  it('are audited, and fail without the store', async () => {
    const { write, store, audited } = await start();
    const url = `/api/alerts/silences/${(await write('POST', '/api/alerts/silences', SILENCE)).json().id}`;
    store.fail(STORE_DOWN);
    expect((await write('POST', '/api/alerts/silences', SILENCE)).statusCode).toBe(503);
    expect((await write('DELETE', url)).statusCode).toBe(503);
    store.fail(null);
    expect((await write('DELETE', url)).statusCode).toBe(200);
    expect(audited).toEqual(['silence-created', 'silence-ended']);
  });

  it.each([
    [{ toMs: Number.MAX_SAFE_INTEGER }, { code: 'bad-time' }],
    [{ toMs: undefined }, { code: 'bad-request' }],
    [{ ...recurring(), toMs: 1 }, { code: 'bad-request' }],
    [recurring({ weekdays: ['someday'] }), { code: 'bad-request' }],
    [recurring({ weekdays: [] }), { code: 'bad-time' }],
    [recurring({ time: '24:00' }), { code: 'bad-time' }],
    [recurring({ durationMinutes: 0 }), { code: 'bad-time' }],
    [recurring({ timeZone: 'Berlin' }), { code: 'bad-time' }],
    [{ fromMs: 0.5 }, { code: 'bad-time' }],
    [{ fromMs: 0, toMs: 1 }, { code: 'bad-time' }],
    [{ member: 'node2' }, { code: 'unknown-member', remedy: expect.stringContaining('node-2') }],
    [
      { member: null, instance: { project: 'default', name: 'web1' } },
      { code: 'unknown-instance', remedy: expect.stringContaining('web-1') },
    ],
    [{ instance: { project: 'default', name: 'web' } }, { code: 'bad-silence' }],
  ])('reject %j', async (overrides, error) => {
    const { write } = await start();
    const response = await write('POST', '/api/alerts/silences', { ...SILENCE, ...overrides });
    expect([response.statusCode, response.json()]).toMatchObject([400, error]);
  });
});

describe('a user who is limited to some clusters', () => {
  it('cannot see or acknowledge the incidents of others', async () => {
    const { app, ids, write, openId, actAs } = await start();
    actAs({ clusters: ['lab'] });
    expect(await ids()).toEqual(['past-1', 'past-3']);
    for (const id of [openId, 'past-0']) {
      expect((await app.inject(`/api/incidents/${id}`)).statusCode).toBe(404);
      expect((await write('POST', `/api/incidents/${id}/acknowledge`, {})).statusCode).toBe(404);
    }
  });

  it('sees only the alerts of those clusters', async () => {
    const { app, actAs } = await start();
    const listed = async () => (await app.inject('/api/alerts')).json().alerts;
    actAs({ clusters: ['prod'] });
    expect(await listed()).toMatchObject([{ cluster: 'prod' }]);
    actAs({ clusters: ['lab'] });
    expect(await listed()).toEqual([]);
  });

  it.each([
    ['prod', 201],
    ['lab', 400],
    [null, 400],
  ])('can silence only those clusters: %s returns %i', async (cluster, status) => {
    const { write, actAs } = await start();
    actAs({ clusters: ['prod'] });
    expect((await write('POST', '/api/alerts/silences', { ...SILENCE, cluster })).statusCode).toBe(status);
  });

  it('can see and end only the silences of those clusters', async () => {
    const { app, write, actAs } = await start();
    const create = async (cluster: string | null): Promise<string> =>
      (await write('POST', '/api/alerts/silences', { ...SILENCE, cluster })).json().id;
    const end = async (id: string) => (await write('DELETE', `/api/alerts/silences/${id}`)).statusCode;
    const [prod, lab, all] = [await create('prod'), await create('lab'), await create(null)];
    actAs({ clusters: ['prod'] });
    expect((await app.inject('/api/alerts')).json().silences).toMatchObject([{ id: prod }]);
    expect([await end(prod), await end(lab), await end(all)]).toEqual([200, 404, 404]);
  });

  it('sees only the channels that serve no other cluster', async () => {
    const { app, write, openId, actAs } = await start();
    const namesIn = async (url: string) => {
      const { body } = await app.inject(url);
      return CHANNELS.flatMap(({ name }) => (body.includes(`"${name}"`) ? name : []));
    };
    const urls = ['/api/alerts', `/api/incidents/${openId}`, '/metrics'];
    for (const url of urls) expect(await namesIn(url)).toEqual(['prod-pager', 'everything']);
    actAs({ clusters: ['prod'] });
    for (const url of urls) expect(await namesIn(url)).toEqual(['prod-pager']);
    actAs({ clusters: ['lab'] });
    expect(AlertsResponse.parse((await app.inject('/api/alerts')).json()).channels).toEqual([]);
    expect((await write('POST', '/api/alerts/test')).json()).toEqual({ channels: [] });
    expect((await write('POST', '/api/alerts/test?channel=prod-pager')).json()).toMatchObject({
      code: 'unknown-channel',
    });
    actAs({ clusters: 'all', role: 'viewer' });
    expect(await namesIn(`/api/incidents/${openId}`)).toEqual([]);
  });
});
