import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { accountOf } from '#core/domain/account/account.ts';
import { fromRecord } from '#core/domain/account/recorded.ts';
import { ran } from '#core/domain/testing/activity.ts';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import { NOW_MS, instance, lifecycle, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { incidentRecords } from '#core/history/read/incidents.ts';
import type { Batch, NewOccurrence } from '#core/history/store.ts';
import { DAY, MINUTE, SECOND, batch, change } from '#core/history/testing/batches.ts';
import { ok } from '#core/util/result.ts';
import type { Edit, LifecycleEvent } from '#core/wire/event.ts';
import type { Incident, ProblemSubject } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { ReviewResponse } from '#core/wire/review.ts';
import { makeApp } from '#testing/app.ts';
import { makeHistory } from '#testing/history.ts';
import { readIncidentChanges } from './incident-changes.ts';

/** The faults are found at `at(0)`, and end at `at(200)`. */
const at = (seconds: number): number => NOW_MS - 5 * MINUTE + seconds * SECOND;
const DAY_S = DAY / SECOND;
const DB: ProblemSubject = { kind: 'instance', name: 'db', project: 'default', member: 'node-1' };
const HOST: ProblemSubject = { kind: 'member', name: 'node-1', member: 'node-1' };
const READING = instance('db', 'node-1', {
  profiles: ['base'],
  networks: ['front'],
  lastUsedAtMs: at(-5 * DAY_S),
});

const CRASH = problemInterval('instance-stopped', DB, at(0), at(200));
const FAILED_RESTART = { ...CRASH, params: { operation: 'restart', error: 'No disk' } };
const OUTAGE = problemInterval('offline', HOST, at(0), at(200));
const unseen = (problem: ProblemRecord): ProblemRecord => ({
  ...problem,
  since: { atMs: at(0), witnessed: false, afterMs: at(-50) },
});

const editOf = (...keys: string[]): Edit => ({ differences: keys.map((key) => ({ key, kind: 'added' })) });

function event(
  seconds: number,
  action: string,
  username: string | null,
  path = 'instances/db',
  more: Partial<LifecycleEvent> = {},
): NewOccurrence {
  const [atMs, subject] = [at(seconds), path.split('/').at(-1) ?? ''];
  const requestor = username === null ? null : { username, protocol: 'unix', address: '' };
  const own = lifecycle(1, { atMs, action, source: `/1.0/${path}`, subject, requestor, ...more });
  return { kind: 'lifecycle', atMs, member: 'node-1', event: own };
}

const edit = (seconds: number, username: string | null, key: string, more: Partial<LifecycleEvent> = {}) =>
  event(seconds, 'instance-updated', username, undefined, { edit: editOf(key), ...more });
const inherited = (seconds: number, key: string) =>
  edit(seconds, null, key, { edit: { ...editOf(key), inherited: true } });
const profileEdit = (seconds: number, username: string, key: string, name = 'base') =>
  event(seconds, 'profile-updated', username, `profiles/${name}`, { edit: editOf(key) });

async function start(records: Partial<Batch>, ...faults: ProblemRecord[]) {
  const project = faults[0]?.subject.project ?? 'default';
  const list = ok({ part: snapshotOf().parts.members, value: [{ ...READING, project }] });
  const history = await makeHistory({ instances: async () => list, allInstances: async () => list });
  onTestFinished(() => history.store.close());
  await history.store.write(batch(1, NOW_MS, records));
  const problems = accountOf(faults.map((each) => fromRecord(each))).ended;
  const afterMs = faults[0]?.since.afterMs;
  const incident: Incident = {
    id: 'abc',
    cluster: 'prod',
    title: 'down',
    severity: 'degraded',
    currentSeverity: null,
    startedAtMs: at(0),
    ...(afterMs !== undefined && { startedAfterMs: afterMs }),
    endedAtMs: at(200),
    acknowledgment: null,
    problems: problems.map((each) => ({
      ...each,
      cause: each.code === 'offline' ? 'member-down' : each.code,
      text: 'down',
    })),
    history: [],
  };
  const past = history.past('prod');
  const read = async () => {
    const changes = await readIncidentChanges(past, incident, { zone: 'UTC', toMs: at(203), problems });
    const earlier = changes.earlierChanges.map(({ text }) => text);
    return { ...changes, earlier, later: changes.laterChanges.map(({ line }) => line.text) };
  };
  return { history, incident, past, read };
}

const changesOf = async (occurrences: NewOccurrence[], ...faults: ProblemRecord[]) =>
  (await start({ occurrences }, ...faults)).read();

describe('between the bounds of a fault', () => {
  it('an edit is listed once, in the lead-up', async () => {
    const occurrences = [event(-20, 'network-updated', 'ana', 'networks/front'), edit(-10, null, 'a')];
    expect(await changesOf(occurrences, unseen(CRASH))).toMatchObject({
      earlier: ['ana edited the network front', 'db was changed: a added'],
      later: [],
    });
  });

  it('its symptoms are not listed', async () => {
    const records = {
      occurrences: [event(-40, 'instance-shutdown', null), event(-10, 'instance-started', null)],
      changes: [
        change(1, at(-30), { kind: 'roles', before: 'database', after: '' }),
        change(2, at(-20), { kind: 'reboot' }),
      ],
    };
    expect((await (await start(records, unseen(OUTAGE))).read()).earlier).toEqual([]);
  });
});

it.each([-10, 1])(
  'lists an edit without an event with its bounds, if it was found at %d s',
  async (seconds) => {
    const { earlierChanges, later } = await changesOf(
      [edit(seconds, null, 'a', { sinceMs: at(-DAY_S) })],
      CRASH,
    );
    expect(earlierChanges).toMatchObject([{ atMs: at(seconds), witnessed: false, afterMs: at(-DAY_S) }]);
    expect(later).toEqual([]);
  },
);

it("keeps a profile's event whose differences arrived late", async () => {
  const occurrences = [event(-90, 'profile-updated', 'ana', 'profiles/base'), inherited(-60, 'a')];
  expect((await changesOf(occurrences, CRASH)).earlier).toEqual([
    'ana edited the profile base',
    'db was changed through a profile: a added',
  ]);
});

it("omits a profile's event that only an instance's own edit is near", async () => {
  const occurrences = [event(-62, 'profile-updated', 'ana', 'profiles/base'), edit(-60, 'ben', 'a')];
  expect((await changesOf(occurrences, CRASH)).earlier).toEqual(['ben changed db: a added']);
});

it('has one line for the instances that got the same differences through a profile', async () => {
  const more = { edit: { ...editOf('a'), inherited: true as const }, sinceMs: at(-80) };
  const occurrences = [
    event(-62, 'profile-updated', 'ana', 'profiles/base'),
    inherited(-60, 'a'),
    event(-30, 'instance-updated', null, 'instances/wiki', more),
  ];
  expect((await changesOf(occurrences, OUTAGE)).earlier).toEqual([
    'ana edited the profile base',
    'db and wiki were changed through a profile: a added',
  ]);
});

it('names everyone who edited a profile, although its differences could fill the list', async () => {
  const occurrences = [1, 2, 3, 4, 5, 6].flatMap((index) => [
    inherited(-10 * index, `key${index}`),
    event(1 - 10 * index, 'profile-updated', index === 6 ? 'ben' : 'ana', 'profiles/base'),
  ]);
  const { earlier } = await changesOf(occurrences, CRASH);
  expect(earlier.filter((line) => !line.includes('through a profile'))).toEqual([
    'ben edited the profile base',
    'ana edited the profile base (5 times)',
  ]);
  expect(earlier).toHaveLength(7);
});

it("omits a profile in default that has the name of one in the instance's project", async () => {
  const project = 'shop';
  const occurrences = [
    edit(-61, null, 'a', { project, edit: { ...editOf('a'), inherited: true } }),
    event(-60, 'profile-updated', 'ben', 'profiles/base', { project }),
    event(-40, 'profile-updated', 'carl', 'profiles/base'),
  ];
  const { earlier } = await changesOf(occurrences, { ...CRASH, subject: { ...DB, project } });
  expect(earlier).toEqual([expect.stringContaining('through a profile'), expect.stringMatching(/^ben /)]);
});

it('counts the other instances that got the same differences through a profile', async () => {
  const others = Object.entries({ web: 'a', wiki: 'a', mail: 'b' }).map(([name, key]) =>
    event(-59, 'instance-updated', null, `instances/${name}`, { edit: { ...editOf(key), inherited: true } }),
  );
  expect((await changesOf([inherited(-60, 'a'), ...others], CRASH)).earlier).toEqual([
    'db was changed through a profile: a added (also in 2 other instances)',
  ]);
});

it("prefers a failed instance's differences to events of its profile that have none", async () => {
  const bare = ['ana', 'ben', 'cem', 'dan', 'eve'].map((user, index) =>
    event(-50 + index, 'profile-updated', user, 'profiles/base'),
  );
  const { earlier } = await changesOf([inherited(-60, 'a'), ...bare], CRASH);
  expect(earlier[0]).toBe('db was changed through a profile: a added');
});

it.each([
  ['its own edit', [edit(-3000, 'ana', 'a')], [CRASH]],
  ['that of its profile', [profileEdit(-3000, 'ana', 'a')], [CRASH]],
  ['that of its network', [event(-3000, 'network-updated', 'ana', 'networks/front')], [CRASH]],
  ["its own edit after its member's outage", [edit(-3000, 'ana', 'a')], [OUTAGE, CRASH]],
])('of a failed instance, prefers %s to general settings', async (_title, own, faults) => {
  const general = [1, 2, 3, 4, 5].map((index) =>
    event(-60 * index, 'project-updated', `user-${index}`, 'projects/default'),
  );
  const { earlier, otherChanges } = await changesOf([...own, ...general], ...faults);
  expect(earlier).toHaveLength(5);
  expect(earlier[0]).toMatch(/^ana /);
  expect(otherChanges?.detail).toBe('including 1 edit');
});

describe('the edits since the last start', () => {
  const occurrences = [
    edit(-6 * DAY_S, 'ana', 'applied'),
    edit(-3 * DAY_S, 'ben', 'own'),
    edit(-3 * DAY_S + 1, 'ben', 'namesake', { project: 'shop' }),
    profileEdit(-2 * DAY_S, 'eve', 'shared'),
    inherited(-2 * DAY_S + 1, 'shared'),
    profileEdit(-2 * DAY_S + 2, 'eve', 'unused', 'other'),
    edit(-DAY_S, 'ben', '', { edit: editOf() }),
    edit(-60, 'ben', 'recent'),
  ];

  it.each([
    ['failed', FAILED_RESTART],
    ['missing', problemInterval('instance-not-restarted', DB, at(0), at(200))],
  ])('are listed after a %s start', async (_title, fault) => {
    expect((await changesOf(occurrences, fault)).earlier).toEqual([
      'ben changed db: own added',
      'eve changed the profile base: shared added',
      'ben changed db: recent added',
    ]);
  });

  it('are not listed after a crash', async () => {
    expect((await changesOf(occurrences, CRASH)).earlier).toEqual(['ben changed db: recent added']);
  });

  it('are counted with a range that has them all', async () => {
    const edits = [1, 2, 3, 4, 5, 6].map((index) => edit(-7200 * index, 'ben', `key${index}`));
    const { otherChanges } = await changesOf(edits, FAILED_RESTART);
    expect(otherChanges).toMatchObject({ label: '1 other change', fromMs: at(-7200 * 6) });
  });

  it('are searched for only once', async () => {
    const { past, read } = await start({ occurrences }, FAILED_RESTART);
    const first = await read();
    const search = vi.spyOn(past, 'activity');
    expect(await read()).toEqual(first);
    expect(Math.min(...search.mock.calls.map(([{ fromMs }]) => fromMs))).toBe(at(-3600));
  });
});

it('lists a failed start of the instance, unless its problem is about that', async () => {
  const seconds = (at(-2) - NOW_MS) / SECOND;
  const occurrences = [ran([seconds, seconds], 'Starting instance', 'db', null, { err: 'no init' })];
  expect((await changesOf(occurrences, CRASH)).earlier).toEqual(['The start of db failed: “no init”']);
  expect((await changesOf(occurrences, FAILED_RESTART)).earlier).toEqual([]);
});

describe('a command', () => {
  const command = (seconds: number, username: string, path?: string) =>
    event(seconds, 'instance-exec', username, path);

  it('is listed only if it ran in that instance shortly before the stop', async () => {
    const occurrences = [
      command(-600, 'early'),
      command(-5, 'other', 'instances/db-2'),
      command(-1, 'ana'),
      command(5, 'late'),
    ];
    expect(await changesOf(occurrences, CRASH)).toMatchObject({
      earlier: ['ana ran a command in db'],
      later: [],
    });
  });

  it('is not listed if an operation stopped the instance', async () => {
    expect((await changesOf([command(-1, 'ana')], FAILED_RESTART)).earlier).toEqual([]);
  });

  it('is in the log if the instance stopped during the incident', async () => {
    const crash = problemInterval('instance-stopped', DB, at(100), at(200));
    expect(await changesOf([command(99, 'ana')], OUTAGE, crash)).toMatchObject({
      earlier: [],
      later: ['ana ran a command in db'],
    });
  });

  it('of a health check displaces neither edits nor the command of a user', async () => {
    const edits = [1, 2, 3, 4, 5].map((index) => edit(-3500 + index, 'ben', `key${index}`));
    const checks = Array.from({ length: 10_100 }, (_, index) =>
      command(-1 - index / 4, `check-${index % 3}`),
    );
    const { earlier } = await changesOf([...edits, command(-9.1, 'ana'), ...checks], CRASH);
    expect(earlier.filter((text) => text.startsWith('ben changed'))).toHaveLength(5);
    expect(earlier.slice(5)).toEqual([
      'ana ran a command in db',
      ...[1, 2].map(() => expect.stringMatching(/^check-\d .*the last of 336/)),
    ]);
  });
});

describe('the log', () => {
  it('has the edits of the subject and its network, and no others', async () => {
    const occurrences = [
      edit(10, 'ana', 'a'),
      event(20, 'network-updated', 'ben', 'networks/front'),
      event(30, 'project-updated', 'eve', 'projects/default'),
      event(40, 'instance-updated', 'eve', 'instances/web'),
      edit(50, 'eve', '', { edit: editOf() }),
      event(60, 'instance-restored', 'ana'),
      edit(250, 'eve', 'afterward'),
    ];
    expect(await changesOf(occurrences, CRASH)).toMatchObject({
      earlier: [],
      later: ['ana changed db: a added', 'ben edited the network front', 'ana restored db from a snapshot'],
    });
  });

  it("does not repeat a profile's edit from the lead-up", async () => {
    expect(await changesOf([profileEdit(-1, 'ana', 'a'), inherited(1, 'a')], CRASH)).toMatchObject({
      earlier: ['ana changed the profile base: a added'],
      later: [],
    });
  });

  it('counts the edits that it has no room for', async () => {
    const edits = Array.from({ length: 23 }, (_, index) => edit(index + 1, 'ana', `key${index}`));
    expect((await changesOf(edits, CRASH)).otherLaterChanges?.label).toBe('3 other changes');
  });
});

it('has every stored difference and each later edit once in the review and the report', async () => {
  const many = { ...editOf('a', 'b', 'c', 'd', 'e', 'f', 'g'), omitted: 2 };
  const records = {
    occurrences: [
      edit(-60, 'ana', '', { edit: many }),
      event(20, 'cluster-member-updated', 'ben', 'cluster/members/node-1'),
    ],
    changes: [change(1, at(21), { kind: 'config', before: '', after: 'user.rack=1' })],
  };
  const { history, incident } = await start(records, OUTAGE);
  await history.store.putRecords(incidentRecords(incident), NOW_MS);
  const app = await makeApp({ history });
  onTestFinished(() => app.close());
  const get = (path: string) => app.inject(`/api/clusters/prod/${path}?incident=abc`);
  const { earlierChanges, log } = ReviewResponse.parse((await get('review')).json());
  const full = 'a added, b added, c added, d added, e added, f added, g added and 2 more';
  expect(earlierChanges?.[0]?.parts?.at(-1)).toMatchObject({ text: expect.stringMatching(/4 more$/), full });
  expect(log?.filter(({ text }) => text.includes('user.rack'))).toHaveLength(1);
  const report = (await get('export')).body;
  expect(report).toContain(full);
  expect(report.split('\n').filter((line) => /^\|.*user\.rack/.test(line))).toEqual([
    expect.stringContaining('ben'),
  ]);
});
