import type { FastifyInstance } from 'fastify';
import { afterEach, describe, expect, it } from 'vitest';
import { OPEN_VIEWER } from '#core/auth/viewer.ts';
import { change, happened, operationEnded, warned } from '#core/domain/testing/history.ts';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import { MINUTE, NOW_MS, instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { statusHistoryOf } from '#core/domain/testing/status-history.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { incidentRecords } from '#core/history/read/incidents.ts';
import type { Batch } from '#core/history/store.ts';
import { deliveryKind } from '#core/history/stored/incident-records.ts';
import { ok } from '#core/util/result.ts';
import { ApiError } from '#core/wire/api.ts';
import type { Incident, Problem } from '#core/wire/incident.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import { ReviewResponse } from '#core/wire/review.ts';
import { makeApp } from '#testing/app.ts';
import { FIRST_MS, type TestHistory, makeHistory } from '#testing/history.ts';
import { readClusterIncident } from './read-incident.ts';
import { ExportResponse } from './wire/export.ts';

/** Returns the time at which the clock shows 02:42:07 plus `seconds`. */
const at = (seconds: number): number => NOW_MS - 30 * MINUTE + seconds * 1000;

const down = (member: string, fromS: number, toS: number): Problem => ({
  key: `member-down/${member}`,
  subject: { kind: 'member', name: member, member },
  cause: 'member-down',
  severity: 'degraded',
  text: `${member} is offline`,
  startedAtMs: at(fromS),
  witnessed: true,
  endedAtMs: at(toS),
});

const INCIDENT: Incident = {
  id: 'abc',
  cluster: 'prod',
  title: 'Quorum is lost',
  severity: 'critical',
  currentSeverity: null,
  startedAtMs: at(0),
  endedAtMs: at(150),
  acknowledgment: { atMs: at(40), by: 'ana', comment: 'On *it*' },
  problems: [
    down('node-2', 0, 150),
    down('node-3', 30, 80),
    {
      ...down('node-3', 34, 80),
      key: 'cluster/database',
      subject: { kind: 'cluster', name: null, member: null },
      cause: 'quorum-lost',
      severity: 'critical',
      text: 'Quorum is lost',
    },
  ],
  history: [{ atMs: at(10), kind: 'opened', text: 'node-2 is offline.' }],
};

const DELIVERY = {
  messageId: 'm1',
  channel: 'pager',
  atMs: at(10),
  title: 'prod: node-2 is offline',
  text: 'node-2 is offline.',
  state: 'failed',
  finishedAtMs: at(11),
  error: 'connection refused',
};

const RUNNING: Record<string, string[]> = { 'node-2': ['db', 'mail'], 'node-3': ['web-1', 'web-2', 'web-3'] };
const running = (member: string): Instance[] => [
  ...(RUNNING[member] ?? []).map((name) => instance(name, member)),
  instance(`spare-${member}`, member, { status: 'Stopped' }),
];
const listing =
  (listAt: (member: string, atMs: number) => Instance[]): HistoryReader['instances'] =>
  async (member, atMs) =>
    ok({ part: snapshotOf().parts.members, value: listAt(member, atMs) });

let history: TestHistory;
let app: FastifyInstance;
afterEach(async () => {
  await app.close();
  await history.store.close();
});

type Setup = { incident?: Incident; reader?: Partial<HistoryReader> } & Partial<
  Pick<Batch, 'changes' | 'occurrences'>
>;

async function start({
  incident = INCIDENT,
  reader,
  changes = [],
  occurrences = [],
}: Setup = {}): Promise<void> {
  const problems = [
    problemInterval('offline', 'node-2', at(0), at(150)),
    problemInterval('offline', 'node-3', at(30), at(80)),
  ];
  history = await makeHistory({
    statusHistory: async (fromMs, toMs, nowMs) =>
      ok(statusHistoryOf({ fromMs, toMs, nowMs, firstMs: FIRST_MS, problems })),
    instances: listing(running),
    ...reader,
  });
  const facts = [{ kind: 'frame', name: '', fromMs: FIRST_MS, value: {} }];
  await history.store.write({
    cluster: 'prod',
    run: 'a',
    seq: 1,
    atMs: NOW_MS,
    facts,
    samples: [],
    changes,
    occurrences,
  });
  const delivery = { kind: deliveryKind('abc'), id: 'm1', atMs: at(10), untilMs: null, body: DELIVERY };
  await history.store.putRecords([...incidentRecords(incident), delivery], NOW_MS);
  app = await makeApp({ history });
}

const review = async (query = 'incident=abc'): Promise<ReviewResponse> =>
  ReviewResponse.parse((await app.inject(`/api/clusters/prod/review?${query}`)).json());
const opening = async (query?: string): Promise<string> =>
  (await review(query)).opening.map(({ lead = '', text }) => lead + text).join(' ');
const failure = (seconds: number, member: string, description: string): Occurrence => ({
  ...operationEnded(at(seconds), 400, description),
  member,
});

describe('the links of an incident', () => {
  const outage = problemInterval('offline', 'node-2', at(0), at(150));
  const { end: _end, ...open } = outage;
  const incident: Incident = {
    ...INCIDENT,
    problems: [down('node-2', 0, 150)],
    history: [{ atMs: at(175), kind: 'resolved', text: '' }],
  };
  const reader: Partial<HistoryReader> = {
    shownProblems: async () =>
      ok([
        { problem: open, fromMs: at(3), toMs: at(160) },
        { problem: outage, fromMs: at(160), toMs: Infinity },
      ]),
  };

  it('lead from its report to the recorded outage and recovery', async () => {
    await start({ incident, reader });
    const { body } = await app.inject('/api/clusters/prod/export?incident=abc');
    const times = [...body.matchAll(/[?&](?:at|to)=([^>]+)>/g)].map(([, time = '']) => Date.parse(time));
    expect(times).toEqual([at(160) + 1, at(0) - 1, at(3), at(160) + 1]);
  });

  it('do not lead to a restart of Rollcall during the outage', async () => {
    const stale = { ...open, key: 'probe-stale/node-2', code: 'probe-stale', level: 'unknown' } as const;
    const shown = [
      { problem: open, fromMs: at(3), toMs: at(160) },
      { problem: stale, fromMs: at(100), toMs: at(102) },
      { problem: outage, fromMs: at(160), toMs: Infinity },
    ];
    await start({ incident, reader: { shownProblems: async () => ok(shown) } });
    expect((await review()).moments?.duringAtMs).toBe(at(3));
  });

  it('cover the changes that follow a recovery that was recorded at once', async () => {
    const shown = [
      { problem: open, fromMs: at(3), toMs: at(150) },
      { problem: outage, fromMs: at(150), toMs: Infinity },
    ];
    await start({ incident, reader: { shownProblems: async () => ok(shown) } });
    expect(await review()).toMatchObject({ toMs: at(153), moments: { afterAtMs: at(150) + 1 } });
  });

  it('lead past the recovery in a history without recorded problems', async () => {
    await start({ incident });
    expect(await review()).toMatchObject({ toMs: at(153), moments: { afterAtMs: at(153) } });
  });

  it('are not read for the review of a range', async () => {
    await start({ incident, reader: { shownProblems: () => Promise.reject(new Error('too costly')) } });
    expect((await review('')).transitions.at(-1)).toMatchObject({ atMs: at(150), visibleAtMs: at(150) });
  });

  it('have no afterward until the recovery is stored', async () => {
    const shown = [{ problem: open, fromMs: at(3), toMs: Infinity }];
    await start({ incident, reader: { shownProblems: async () => ok(shown) } });
    expect((await review()).moments).toMatchObject({ duringAtMs: at(3), afterAtMs: null });
  });

  it('lead to the result of an action that outlasted the recovery', async () => {
    const action = {
      id: 'a',
      verb: 'restore',
      what: 'node-2',
      by: 'ana',
      startedAtMs: at(140),
      state: 'done',
      message: null,
      instances: null,
    } as const;
    await start({
      incident,
      reader,
      occurrences: [{ kind: 'action', atMs: at(170), member: 'node-2', action }],
    });
    expect((await review()).log?.[1]).toMatchObject({ atMs: at(140), visibleAtMs: at(170) });
  });
});

describe('the review of an incident', () => {
  it('opens with the start, impact and resolution, and omits unrelated operations', async () => {
    await start({
      occurrences: [failure(-20, 'node-2', 'Migrating instance'), failure(-5, 'node-1', 'Creating snapshot')],
      changes: [change(at(152), { kind: 'reboot', member: 'node-2' })],
    });
    const { opening: sentences, account } = await review();
    expect(sentences.map(({ text }) => text)).toEqual([
      'node-2 stopped responding at 02:42:07 UTC on 23 Nov 2026 and was back 2 min 30 s later, after a reboot.',
      'node-3 was offline from 02:42:37 to 02:43:27.',
      'Quorum was lost for 46 s.',
      expect.stringContaining('db, mail, web-1, web-2 and web-3'),
      expect.stringContaining('unknown'),
    ]);
    expect(await opening()).not.toMatch(/Migrating|snapshot/);
    expect(account).toMatchObject({ trigger: 'member-down/node-2', open: [], rebooted: ['node-2'] });
  });

  it('states its facts, and that the outage of the instances is unknown', async () => {
    await start({ changes: [change(at(152), { kind: 'reboot', member: 'node-2' })] });
    const { facts, log } = await review();
    expect(facts).toEqual({
      trigger: { value: 'node-2 stopped responding', detail: 'Its host rebooted' },
      longestOutage: { value: 'node-2', detail: '2 min 30 s, unknown for instances' },
      resolution: 'node-2 is back',
      resolutionHasActor: false,
    });
    expect(log?.at(-1)).toMatchObject({
      text: 'node-2 is back after a reboot',
      problems: ['member-down/node-2'],
    });
  });

  it('gives bounds in its facts if the start was not observed', async () => {
    await start({ incident: { ...INCIDENT, problems: [{ ...down('node-2', 0, 150), witnessed: false }] } });
    expect((await review()).facts).toMatchObject({
      trigger: { detail: 'Rollcall did not see it begin' },
      longestOutage: { detail: expect.stringMatching(/^At least 2 min 30 s/) },
    });
  });

  it('gives its times in the requested zone', async () => {
    await start();
    expect(await opening('incident=abc&zone=Europe/Berlin')).toContain('03:42:07 CET');
  });

  it('omits an operation on the member that cannot have caused its failure', async () => {
    const event = failure(-20, 'node-2', 'Updating cluster member');
    if (event.kind === 'operation')
      event.operation = { ...event.operation, subjects: ['/1.0/cluster/members/node-2'] };
    await start({ occurrences: [event] });
    expect(await opening()).not.toContain('Updating');
  });

  it('mentions an operation on the failed member itself', async () => {
    const event = failure(-20, 'node-2', 'Evacuating cluster member');
    if (event.kind === 'operation')
      event.operation = { ...event.operation, subjects: ['/1.0/cluster/members/node-2'] };
    await start({ occurrences: [event] });
    expect(await opening()).toContain('Shortly before, the operation "Evacuating cluster member" failed');
  });

  it('finds the same instances for a time range', async () => {
    await start();
    const { instances } = await review();
    expect([instances.length, (await review('')).instances]).toEqual([5, instances]);
  });

  it('does not count the instances of a clean shutdown as running', async () => {
    const listAt = (member: string, atMs: number): Instance[] =>
      member === 'node-2' && atMs > at(-10)
        ? [instance('db', member, { status: 'Stopped' })]
        : running(member);
    await start({ reader: { instances: listing(listAt) } });
    expect(await opening()).toMatch(
      /db was stopped, and web-1, web-2 and web-3 were last seen running on node-3/,
    );
  });

  it('counts a frozen instance as affected before its outcome is known', async () => {
    await start({
      reader: { instances: listing((member) => [instance(`on-${member}`, member, { status: 'Frozen' })]) },
    });
    expect((await review()).instances.map(({ name }) => name)).toEqual(['on-node-2', 'on-node-3']);
  });

  it('names the instances that depend on an unavailable pool, except those that were off on purpose', async () => {
    const pool: Problem = {
      ...down('node-2', 0, 150),
      key: 'pool-unavailable/data/node-2',
      subject: { kind: 'pool', name: 'data', member: 'node-2' },
      cause: 'pool-unavailable',
      text: 'data on node-2 is unavailable',
    };
    const stopped = { pools: ['data'], status: 'Stopped' };
    const reason = { kind: 'requested', by: 'ana', atMs: 0 } as const;
    const list = [
      instance('db', 'node-2', { pools: ['data'] }),
      instance('mail', 'node-2'),
      instance('rebooted', 'node-2', { ...stopped, stoppedWithMember: true }),
      instance('crashed', 'node-2', { ...stopped, reason: null }),
      instance('retired', 'node-2', { ...stopped, reason }),
      instance('template', 'node-2', { ...stopped, reason: { kind: 'never-seen-running' } }),
      instance('unread', 'node-2', {
        ...stopped,
        reason,
        status: 'Unknown',
        lastKnown: { status: 'Stopped', atMs: 0 },
      }),
    ];
    await start({ incident: { ...INCIDENT, problems: [pool] }, reader: { instances: listing(() => list) } });
    expect((await review()).instances).toEqual(
      ['db', 'rebooted', 'crashed'].map((name) => ({
        project: 'default',
        name,
        member: 'node-2',
        effect: 'dependent',
      })),
    );
  });

  it('claims no trigger or exact duration if the start was not observed', async () => {
    const problems = [{ ...down('node-2', 0, 150), witnessed: false }];
    await start({
      incident: { ...INCIDENT, problems },
      occurrences: [failure(-5, 'node-2', 'Migrating instance')],
    });
    const text = await opening();
    expect(text).toMatch(/^node-2 stopped responding at 02:42:07 .* or earlier and was back at 02:44:37\./);
    expect(text).not.toMatch(/began|Migrating/);
  });

  it('says that Rollcall had no access to instances and events', async () => {
    const snapshot = snapshotOf();
    const refused = { ...snapshot.rings.instances, status: 'refused' } as const;
    const slowPolls = { ...snapshot.rings, instances: refused, events: refused };
    const view: HistoryReader['view'] = async (atMs) =>
      ok({
        view: { seq: 0, snapshot: { ...snapshot, rings: slowPolls }, changes: [], events: [], flapping: [] },
        moment: { atMs, state: 'recorded', blind: null, firstMs: FIRST_MS, unreadable: 0 },
      });
    await start({ reader: { view, instances: listing(() => []) } });
    const text = await opening();
    expect(text).toMatch(/could not read the instances.* no access to the events/);
    expect(text).not.toContain('No instance was');
  });

  it.each([
    ['incident=other', 404, 'unknown-incident'],
    ['incident=abc&from=2026-11-23T02:00:00Z', 400, 'bad-range'],
  ])('rejects %s', async (query, status, code) => {
    await start();
    const response = await app.inject(`/api/clusters/prod/review?${query}`);
    expect([response.statusCode, ApiError.parse(response.json()).code]).toEqual([status, code]);
  });

  it('does not return the incident of another cluster', async () => {
    await start({ incident: { ...INCIDENT, cluster: 'lab' } });
    expect((await app.inject('/api/clusters/prod/export?incident=abc')).statusCode).toBe(404);
  });

  it('hides channels and their errors from a viewer', async () => {
    await start();
    const viewer = { ...OPEN_VIEWER, role: 'viewer' } as const;
    const read = await readClusterIncident({ store: history.store, log: app.log }, 'prod', 'abc', viewer);
    expect(read).toMatchObject({ value: { deliveries: [{ state: 'failed', channel: null, error: null }] } });
  });
});

it('reports only the changes of the incident, with its problems, acknowledgment and notifications', async () => {
  const changes = [-1, 150, 155].map((seconds) => change(at(seconds), { note: `note ${seconds}` }));
  await start({ changes });
  const { body } = await app.inject('/api/clusters/prod/export?incident=abc');
  expect(body.match(/note -?\d+/g)).toEqual(['note 150']);
  expect(body).toMatch(/\| Quorum was lost \| critical \|.*\| 46 s \|/);
  expect(body).not.toContain('- node-2 was offline');
  expect(body).toContain(String.raw`by ana: On \*it\*`);
  expect(body).toContain('| pager | prod: node-2 is offline | failed: connection refused |');
});

it('reports an acknowledgment that a later problem cleared', async () => {
  const entry = { atMs: at(20), kind: 'acknowledged', text: 'Acknowledged by ana.' } as const;
  await start({ incident: { ...INCIDENT, acknowledgment: null, history: [entry] } });
  const { body } = await app.inject('/api/clusters/prod/export?incident=abc');
  expect(body).toContain('Acknowledged by ana.');
  expect(body).not.toContain('not acknowledged');
});

it("lists an incident's instance problem once, although it was confirmed after its start", async () => {
  const subject = { kind: 'instance', name: 'db', project: 'default', member: 'node-2' } as const;
  const record = {
    ...problemInterval('instance-stopped', 'node-2', at(0), at(150)),
    subject,
    seenAtMs: at(2),
  };
  await start({
    incident: {
      ...INCIDENT,
      problems: [{ ...down('node-2', 0, 150), key: record.key, subject, cause: 'instance-stopped' }],
    },
    reader: {
      statusHistory: async (fromMs, toMs, nowMs) =>
        ok(statusHistoryOf({ fromMs, toMs, nowMs, firstMs: FIRST_MS, problems: [record] })),
    },
  });
  const { body } = await app.inject('/api/clusters/prod/export?incident=abc');
  expect(body.match(/^[|-] Instance db was stopped/gm)).toEqual(['| Instance db was stopped']);
});

it('counts the events that the capped list omits', async () => {
  const old = [
    operationEnded(at(0), 400),
    operationEnded(at(0), 401),
    warned(at(0), 'began'),
    warned(at(0), 'ended'),
    happened(at(0)),
  ];
  const all = [...old, ...Array.from({ length: 20_050 }, (_, index) => operationEnded(at(1) + index))];
  // The store assigns the IDs that its cursors use.
  await start({ occurrences: all.map(({ id: _id, ...event }) => event) });
  const { cut, events, summary } = ExportResponse.parse(
    (await app.inject('/api/clusters/prod/export?format=json')).json(),
  );
  expect([cut, events.length]).toEqual([true, 20_000]);
  expect(summary.filter((line) => /^\d/.test(line))).toEqual([
    '1 operation failed',
    '1 operation was canceled',
    '20050 operations ended',
    '1 warning began',
    '1 warning ended',
    '1 lifecycle event',
  ]);
});
