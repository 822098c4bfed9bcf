import { expect, it } from 'vitest';
import {
  DAY,
  NOW_MS,
  PIN,
  failed,
  instance,
  lifecycle,
  ok,
  online,
  pollState,
  snapshotOf,
} from '~domain/testing/snapshots.ts';
import type { Instance } from '~wire/instance.ts';
import { type InstancesAtTime, compareInstanceLists } from './compare-instances.ts';

const web = (overrides: Partial<Instance> = {}): Instance => instance('web', 'node-1', overrides);
const side = (value: Instance[] | null, part = ok(0), snapshot = snapshotOf()): InstancesAtTime => ({
  snapshot,
  list: { part, value },
});
const inGap = (value: Instance[], forMs: number): InstancesAtTime => ({
  ...side(value),
  moment: { atMs: NOW_MS + forMs, state: 'blind', blind: null, firstMs: 0, unreadable: 0 },
});
const unknown = (status: string): Partial<Instance> => ({
  status: 'Unknown',
  lastKnown: { status, atMs: 1 },
});

function changes(before: InstancesAtTime, after: InstancesAtTime): string[] | null {
  const result = compareInstanceLists(before, after);
  return result.state === 'unreadable'
    ? null
    : result.changes.map(({ kind, latest }) => `${latest.name} ${kind}`);
}

it.each<[Partial<Instance>, Partial<Instance>, string[]]>([
  [{}, {}, []],
  [{}, { status: 'Stopped' }, ['web stopped']],
  [{}, { status: 'Stopped', location: 'node-2' }, ['web stopped']],
  [{ status: 'Stopped' }, { lastUsedAtMs: 9 }, ['web started']],
  [{}, { location: 'node-2', createdAtMs: 8, lastUsedAtMs: 9 }, ['web moved']],
  [{}, { lastUsedAtMs: 9 }, ['web restarted']],
  [{ lastUsedAtMs: null }, {}, []],
  [{ status: 'Stopped' }, { status: 'Stopped', lastUsedAtMs: 9 }, []],
  [{}, { status: 'Frozen' }, ['web status']],
  [{}, unknown('Running'), ['web status']],
  [{}, { ...unknown('Running'), downWithHost: true }, ['web stopped']],
  [{ ...unknown('Running'), downWithHost: true }, { lastUsedAtMs: 9 }, ['web started']],
  [{ ...unknown('Running'), downWithHost: true }, {}, ['web status']],
  [unknown('Running'), {}, ['web status']],
  [{ status: 'Stopped' }, unknown('Stopped'), []],
  [{}, { project: 'shop' }, ['web disappeared', 'web appeared']],
])('reports %j to %j as %j', (before, after, expected) => {
  expect(changes(side([web(before)]), side([web(after)]))).toEqual(expected);
});

it('follows a rename between the two times, even if the old name is in use again', () => {
  const renamed = (atMs: number) =>
    side([web(), web({ name: 'old', formerly: { project: 'default', name: 'web', atMs } })]);
  expect(changes(side([web()]), renamed(NOW_MS + 1))).toEqual(['old renamed', 'web appeared']);
  expect(changes(renamed(NOW_MS - DAY), renamed(NOW_MS - DAY))).toEqual([]);
});

it('reports no move for the instances of a renamed member', () => {
  const on = (location: string) =>
    side(
      [web({ location })],
      ok(0),
      snapshotOf({ members: [online(location, [], { url: 'https://a:8443' })] }),
    );
  expect(changes(on('a'), on('b'))).toEqual([]);
});

it.each<[string, InstancesAtTime]>([
  ['missing', side(null)],
  ['refused', side([], { ...ok(0), status: 'refused' })],
  ['failed', side([], failed('timeout', 0))],
  ['outdated', side([], ok(DAY), snapshotOf({ rings: { instances: pollState(DAY) } }))],
  ['in a data gap', inGap([], 10_000)],
])('does not compare a list that is %s', (_, unread) => {
  expect(compareInstanceLists(side([web()]), unread)).toEqual({ state: 'unreadable', side: 'after' });
  expect(compareInstanceLists(unread, side([web()]))).toEqual({ state: 'unreadable', side: 'before' });
});

it('compares from the first seconds of a data gap, but not up to them', () => {
  const stopped = side([web({ status: 'Stopped' })]);
  expect(changes(inGap([web()], 1000), stopped)).toEqual(['web stopped']);
  expect(compareInstanceLists(stopped, inGap([web()], 1000))).toEqual({ state: 'unreadable', side: 'after' });
});

it('ignores the instances that a partial list lacks', () => {
  const whole = side([web(), web({ name: 'db' })]);
  const partial = side([web({ status: 'Stopped' })], { ...failed('timeout', 0), status: 'ok' });
  expect(changes(whole, partial)).toEqual(['web stopped']);
  expect(changes(partial, whole)).toEqual(['web started']);
});

it('does not take lost access to a project for a deletion', () => {
  const granted = (...projects: string[]) =>
    side(
      projects.map((project) => web({ project })),
      ok(0),
      snapshotOf({ trust: { pin: PIN, others: [], grant: { kind: 'restricted', projects, groups: [] } } }),
    );
  expect(compareInstanceLists(granted('a', 'b'), granted('a'))).toEqual({
    state: 'partial',
    changes: [],
    edits: [],
  });
});

it('takes the limits from the lists, and the net effect on other keys from the events', () => {
  const edits = [
    [
      { key: 'disk data', kind: 'removed' },
      { key: 'limits.processes', kind: 'added', after: '9' },
    ],
    [
      { key: 'limits.processes', kind: 'removed', before: '9' },
      { key: 'limits.memory', kind: 'changed', before: '2GiB', after: '64MiB' },
    ],
  ] as const;
  const result = compareInstanceLists(
    side([web({ limits: { memory: '1GiB' } })]),
    side([web({ limits: { memory: '64MiB' } })]),
    edits.map((each, id) => lifecycle(id, { subject: 'web', edit: { differences: [...each] } })),
  );
  const differences = [
    { key: 'limits.memory', kind: 'changed', before: '1GiB', after: '64MiB' },
    { key: 'disk data', kind: 'removed' },
  ];
  expect(result).toMatchObject({ edits: [{ differences }] });
});

it.each([
  [3, 'appeared'],
  [4, 'short-lived'],
])('lists %d new instances as %s, and never collapses a watched one', (count, kind) => {
  const added = (name: string, watch: boolean) => web({ name, watch, createdAtMs: NOW_MS - 1 });
  const jobs = Array.from({ length: count }, (_, index) => added(`job-${index}`, false));
  expect(changes(side([]), side([added('db', true), ...jobs]))).toEqual([
    'db appeared',
    ...jobs.map(({ name }) => `${name} ${kind}`),
  ]);
});
