import { describe, expect, it } from 'vitest';
import { NO_INSTANCES } from '~domain/instances/instance.ts';
import { asUnknown } from '~domain/instances/unknown-instances.ts';
import { listFailing } from '~domain/testing/reasons.ts';
import {
  MINUTE,
  NOW_MS,
  type SnapshotOverrides,
  TOO_OLD_MS,
  failed,
  offline,
  ok,
  snapshotOf,
  vitals,
} from '~domain/testing/snapshots.ts';
import { instance as running } from '~domain/testing/snapshots.ts';
import type { Instance } from '~wire/instance.ts';
import { findingsOf } from './findings.ts';
import { explainMatch, filterInstances } from './instance-filter.ts';
import {
  countStatuses,
  isUp,
  shownStatus,
  sortByImportance,
  sortInstances,
  toRows,
} from './instance-rows.ts';

const instance = (name: string, differs: Partial<Instance> = {}): Instance =>
  running(name, 'node-1', { createdAtMs: 1000, lastUsedAtMs: 2000, ...differs });

const findings = (overrides: SnapshotOverrides, nowMs = NOW_MS, part = ok(1000)) =>
  findingsOf(snapshotOf(overrides), [], part, nowMs);

const all = [
  instance('web-10', { lastUsedAtMs: null, status: 'Stopped' }),
  instance('web-2', { description: 'Shop front', lastUsedAtMs: 5000, addresses: ['10.1.2.3'] }),
  instance('db-1', { type: 'virtual-machine', project: 'shop', status: 'Error' }),
];
const names = (instances: readonly Instance[]): string[] => instances.map(({ name }) => name);

describe('filterInstances', () => {
  it.each([
    ['', [], ['web-10', 'web-2', 'db-1']],
    ['WEB', [], ['web-10', 'web-2']],
    ['shop', [], ['web-2', 'db-1']],
    ['shop front', [], ['web-2']],
    ['10.1.2', [], ['web-2']],
    ['virtual shop', [], ['db-1']],
    ['', ['Stopped', 'Error'], ['web-10', 'db-1']],
    ['web', ['Error'], []],
  ])('filters by text %j and statuses %j', (text, statuses, expected) => {
    expect(names(filterInstances(all, { text, statuses }))).toEqual(expected);
  });

  it.each([
    ['04', ['db-04']],
    ['db 04', ['db-04']],
    ['22.04', ['db-07']],
    ['ubuntu 22', ['db-07']],
  ])('takes the number in %j as a version only beside a word of the image', (text, expected) => {
    const rows = [instance('db-04', { image: 'Debian 12' }), instance('db-07', { image: 'Ubuntu 22.04' })];
    expect(names(filterInstances(rows, { text, statuses: [] }))).toEqual(expected);
  });

  it.each([
    ['lxdbr0', { db: ['network lxdbr0'], web: ['network lxdbr0'] }],
    ['UPL', { web: ['network uplink'] }],
    ['tank tan', { db: ['pool tank'] }],
    ['db', { db: [] }],
    ['db lxdbr0', { db: ['network lxdbr0'] }],
    ['gpu local', { web: ['profile gpu', 'pool local'] }],
  ])('finds %j by the start of a pool or network, and says why', (text, expected) => {
    const rows = [
      instance('db', { networks: ['lxdbr0'], pools: ['local', 'tank'] }),
      instance('web', { networks: ['lxdbr0', 'uplink'], pools: ['local'], profiles: ['gpu'] }),
    ];
    const reasons = filterInstances(rows, { text, statuses: [] }).map((row) => [
      row.name,
      explainMatch(row, text).map(({ label, value }) => `${label} ${value}`),
    ]);
    expect(Object.fromEntries(reasons)).toEqual(expected);
  });
});

describe('sortInstances', () => {
  it.each([
    ['name', false, ['db-1', 'web-2', 'web-10']],
    ['name', true, ['web-10', 'web-2', 'db-1']],
    ['project', true, ['db-1', 'web-2', 'web-10']],
    ['started', false, ['db-1', 'web-2', 'web-10']],
    ['started', true, ['web-2', 'db-1', 'web-10']],
    ['status', false, ['db-1', 'web-2', 'web-10']],
  ] as const)('sorts by %s, descending: %s', (column, descending, expected) => {
    expect(names(sortInstances(all, { column, descending }))).toEqual(expected);
  });
});

it('sorts worst first by default, then by name', () => {
  const since = { atMs: 1000, witnessed: true };
  const problem = {
    project: 'default',
    name: 'z',
    member: 'node-1',
    kind: 'stopped',
    since,
    watched: true,
  } as const;
  const rows = [
    ...all,
    instance('y', { status: 'Unknown' }),
    { ...instance('z', { status: 'Stopped' }), problem },
  ];
  expect(names(sortInstances(rows, { column: null, descending: false }))).toEqual([
    'z',
    'db-1',
    'y',
    'web-2',
    'web-10',
  ]);
});

const UNREAD = vitals({ instances: { ...NO_INSTANCES, containers: 1, unknown: 1 } });

it.each([
  ['the database has stalled for longer than an election', findings(listFailing('blocked', 3, 2 * MINUTE))],
  ['quorum is lost', findings(listFailing('blocked', 1, TOO_OLD_MS))],
  ['the member list hangs', findings({ parts: { members: ok(TOO_OLD_MS) } })],
  ['the page has lost Rollcall', findings({}, NOW_MS + TOO_OLD_MS)],
  ['the list predates the recovery', findings({}, NOW_MS, failed('blocked', 1000))],
  ['the list predates the outage', findings({ members: [offline('node-1', 0, { vitals: UNREAD })] })],
])('shows, counts and filters a running instance as Unknown if %s', (_title, found) => {
  const rows = toRows([instance('a')], [], found);
  expect(countStatuses(rows)).toEqual([['Unknown', 1]]);
  expect(rows[0]?.lastKnown).toEqual({ status: 'Running', atMs: NOW_MS - 1000 });
  expect(filterInstances(rows, { text: '', statuses: ['Unknown'] })).toEqual(rows);
  expect(filterInstances(rows, { text: '', statuses: ['Running'] })).toEqual(found.isListCurrent ? [] : rows);
});

it('keeps the statuses through an election', () => {
  const rows = toRows([instance('a')], [], findings({ parts: { members: failed('blocked', TOO_OLD_MS) } }));
  expect(rows.map(shownStatus)).toEqual(['Running']);
});

it('lists the instances of an unreachable member first if all are unknown', () => {
  const found = findings({ members: [offline('node-2')], parts: { members: ok(TOO_OLD_MS) } });
  const rows = toRows([instance('a'), instance('b', { location: 'node-2' })], [], found);
  expect(names(sortInstances(rows, { column: null, descending: false }))).toEqual(['b', 'a']);
});

it('does not date a status whose time the history lacks', () => {
  const found = [0, 1000].map((ageMs) => findings({ parts: { members: ok(TOO_OLD_MS) } }, NOW_MS, ok(ageMs)));
  expect(found.map((each) => toRows([instance('a')], [], each)[0]?.isUndated)).toEqual([true, false]);
});

it('keeps an instance Down without quorum, but not once the page has lost Rollcall', () => {
  const down = [instance('a', { status: 'Unknown', downWithHost: true })];
  const both = [findings({ parts: { members: failed('blocked', 9000) } }), findings({}, NOW_MS + TOO_OLD_MS)];
  expect(both.flatMap((each) => toRows(down, [], each)).map(shownStatus)).toEqual(['Down', 'Unknown']);
});

it('counts each status', () => {
  expect(countStatuses([...all, instance('x')])).toEqual([
    ['Running', 2],
    ['Error', 1],
    ['Stopped', 1],
  ]);
});

it('isUp requires a running instance with a start time', () => {
  expect(isUp(instance('a'))).toBe(true);
  expect(isUp(instance('a', { status: 'Stopped' }))).toBe(false);
  expect(isUp(instance('a', { lastUsedAtMs: null }))).toBe(false);
});

it('shows a crash as Down, and a requested stop as Stopped', () => {
  const since = { atMs: 1000, witnessed: true };
  const crash = {
    project: 'default',
    name: 'a',
    member: 'node-1',
    kind: 'stopped',
    since,
    watched: true,
  } as const;
  const stopped = ['a', 'b'].map((name) => instance(name, { status: 'Stopped' }));
  const rows = toRows(stopped, [], findings({ instanceProblems: [crash] }));
  expect(rows.map(shownStatus)).toEqual(['Down', 'Stopped']);
  expect(rows[0]?.down).toEqual({ since, cause: 'stopped unexpectedly' });
  expect(names(filterInstances(rows, { text: '', statuses: ['Stopped'] }))).toEqual(['a', 'b']);
});

it('keeps a stopped instance Stopped only while its member is unreachable', () => {
  const lastKnown = { status: 'Stopped', atMs: 0 };
  const idle = instance('a', { status: 'Unknown', lastKnown, reason: { kind: 'never-seen-running' } });
  const rows = toRows(
    [idle, { ...idle, reason: null }, { ...idle, location: 'up' }],
    [],
    findings({ members: [offline(idle.location)] }),
  );
  expect(rows.map(shownStatus)).toEqual(['Stopped', 'Unknown', 'Unknown']);
});

describe('sortByImportance', () => {
  const sized = (name: string, memory: string, differs: Partial<Instance> = {}): Instance =>
    instance(name, { limits: { memory }, ...differs });

  it('puts instances in trouble before the largest, and stopped ones last', () => {
    const rows = [
      sized('a', '64GiB', { status: 'Stopped' }),
      sized('b', '1GiB', { watched: true }),
      sized('c', '8GiB', { watched: false }),
      sized('d', '1MiB', { status: 'Error' }),
    ];
    expect(names(sortByImportance(rows))).toEqual(['d', 'c', 'b', 'a']);
  });

  it('puts watched instances first among those in trouble', () => {
    const unknown = { status: 'Unknown', lastKnown: { status: 'Running', atMs: 0 } };
    const rows = [
      sized('a', '8GiB', { ...unknown, watched: false }),
      sized('b', '1GiB', { ...unknown, watched: true }),
      sized('c', '2GiB', { ...unknown, watched: true }),
    ];
    expect(names(sortByImportance(rows))).toEqual(['c', 'b', 'a']);
  });
});

it.each([
  ['Running', ['node-1'], 820],
  ['Error', ['node-1'], 820],
  ['Stopped', ['node-1'], undefined],
  ['Running', [], undefined],
])('an instance last seen %s keeps its usage only on an unreachable member, of %j', (status, away, bytes) => {
  const unknown = asUnknown(instance('db', { status }), 1000);
  const usage = {
    ...unknown,
    member: 'node-1',
    observedAtMs: 0,
    cpuCores: 1,
    memoryBytes: 820,
    memoryTotalBytes: null,
  };
  expect(toRows([unknown], [usage], { ...findings({}), away }, true)[0]?.usage?.memoryBytes).toBe(bytes);
  expect(toRows([unknown], [usage], { ...findings({}), away })[0]?.usage).toBeUndefined();
});
