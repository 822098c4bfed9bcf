import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { NO_INSTANCES } from '~domain/instances/instance.ts';
import {
  NOW_MS,
  TOO_OLD_MS,
  blocked,
  evacuated,
  offline,
  ok,
  online,
  silent,
  snapshotOf,
  vitals,
} from '~domain/testing/snapshots.ts';
import type { Member } from '~wire/snapshot.ts';
import { COLUMNS } from '#web/core/url/overview.ts';
import { countStatuses, filterMembers, sortMembers, statusesOf } from './member-rows.ts';

const members = [
  online('node-10'),
  online('node-2', ['database-leader']),
  online('node-3', [], { probe: silent(), groups: ['gpu'] }),
  offline('node-4', 60_000, { failure_domain: 'rack-b' }),
  evacuated('node-5'),
  blocked('node-6', 'Needs updating to newer version'),
];
const names = (list: readonly Member[]): string[] => list.map((member) => member.server_name);
const WORST_FIRST = { column: null, descending: false };

describe('sorting', () => {
  it('defaults to worst first, then natural name order', () => {
    const snapshot = snapshotOf({ members });
    expect(names(sortMembers(members, WORST_FIRST, snapshot, NOW_MS))).toEqual([
      'node-4',
      'node-3',
      'node-6',
      'node-5',
      'node-2',
      'node-10',
    ]);
  });

  it('by latency puts unreachable members last', () => {
    const sorted = sortMembers(members, { column: 'seen', descending: false }, snapshotOf(), NOW_MS);
    expect(names(sorted).slice(-2)).toEqual(['node-3', 'node-4']);
  });

  it('by status uses the status that the row shows', () => {
    const sort = { column: 'status', descending: true } as const;
    expect(names(sortMembers(members, sort, snapshotOf({ members }), NOW_MS))[0]).toBe('node-3');
  });

  it('by database role begins with the leader', () => {
    const sorted = sortMembers(members, { column: 'database', descending: false }, snapshotOf(), NOW_MS);
    expect(names(sorted)[0]).toBe('node-2');
  });

  it('by a metric puts unknown values last in both directions', () => {
    const numbered = [
      online('a', [], { vitals: vitals({ load: [2, 1, 1] }) }),
      online('b'),
      online('c', [], { vitals: vitals({ load: [0, 1, 1] }) }),
    ];
    const orders = [true, false].map((descending) =>
      names(sortMembers(numbered, { column: 'load', descending }, snapshotOf(), NOW_MS)),
    );
    expect(orders).toEqual([
      ['a', 'c', 'b'],
      ['c', 'a', 'b'],
    ]);
  });

  it.each([
    ['memory', vitals({ memory: { totalBytes: 100, usedBytes: 90, freeBytes: null } })],
    ['storage', vitals({ fullestPool: { name: 'z', usedBytes: 90, totalBytes: 100 } })],
    ['instances', vitals({ instances: { ...NO_INSTANCES, running: 90 } })],
    ['uptime', vitals({ uptimeS: 1e9 })],
  ] as const)('by %s, descending, puts the highest value first', (column, most) => {
    const numbered = [online('a', [], { vitals: vitals() }), online('z', [], { vitals: most })];
    expect(names(sortMembers(numbered, { column, descending: true }, snapshotOf(), NOW_MS))).toEqual([
      'z',
      'a',
    ]);
  });

  it('by any column shows every member once', async () => {
    const sorts = fc.record({ column: fc.constantFrom(...COLUMNS, null), descending: fc.boolean() });
    await fc.assert(
      fc.property(sorts, fc.shuffledSubarray(members), (sort, some) => {
        const sorted = sortMembers(some, sort, snapshotOf(), NOW_MS);
        expect(names(sorted).toSorted()).toEqual(names(some).toSorted());
      }),
    );
  });
});

describe('filter', () => {
  it.each([
    ['NODE-1', ['node-10']],
    ['gpu', ['node-3']],
    ['rack-b offline', ['node-4']],
    ['needs updating', ['node-6']],
    ['leader', ['node-2']],
    ['shop/postgres', ['node-10']],
    ['unreachable', ['node-3']],
    ['reports online', ['node-3']],
    ['nothing like it', []],
  ])('matches the text %s', (text, expected) => {
    const instances = [{ project: 'shop', name: 'postgres', location: 'node-10' }];
    expect(names(filterMembers(snapshotOf({ members }), { text, statuses: [] }, NOW_MS, instances))).toEqual(
      expected,
    );
  });

  it.each([
    [['Offline'], ['node-4']],
    [['silent'], ['node-3', 'node-4']],
    [
      ['Evacuated', 'Blocked'],
      ['node-5', 'node-6'],
    ],
    [['Gone'], []],
  ])('matches the statuses %s', (statuses, expected) => {
    expect(names(filterMembers(snapshotOf({ members }), { text: '', statuses }, NOW_MS, []))).toEqual(
      expected,
    );
  });

  it('does not change with the age of the data', () => {
    const old = snapshotOf({ members, parts: { members: ok(TOO_OLD_MS) } });
    const filter = { text: '', statuses: ['Offline'] };
    expect(names(filterMembers(old, filter, NOW_MS + 60_000, []))).toEqual(['node-4']);
  });

  it('counts each member once, with failed probes last', () => {
    expect(countStatuses(members)).toEqual([
      ['Blocked', 1],
      ['Evacuated', 1],
      ['Online', 2],
      ['silent', 2],
    ]);
    expect(members.map((member) => statusesOf(member).length)).toEqual([1, 1, 1, 2, 1, 1]);
  });
});

describe('members that wait for an upgrade', () => {
  const waits = { probe: silent(), upgrade: 'waiting' } as const;
  const all = [
    blocked('a', '', { upgrade: 'outdated' }),
    online('b', [], waits),
    blocked('c', '', waits),
    online('d', [], { probe: silent() }),
  ];

  it('sort between failed and working members, whatever status is reported', () => {
    expect(names(sortMembers(all, WORST_FIRST, snapshotOf({ members: all }), NOW_MS))).toEqual([
      'd',
      'b',
      'c',
      'a',
    ]);
  });

  it('are counted and filtered apart from unreachable members', () => {
    expect(Object.fromEntries(countStatuses(all))).toEqual({ Blocked: 1, silent: 1, waiting: 2 });
    expect(
      names(filterMembers(snapshotOf({ members: all }), { text: '', statuses: ['silent'] }, NOW_MS, [])),
    ).toEqual(['d']);
  });
});

it('sorts Pool free by the pool of the instances, not by the fullest one', () => {
  const fullestPool = { name: 'ceph', usedBytes: 900, totalBytes: 1000 };
  const all = [10, 50].map((usedBytes, at) => {
    const otherPools = [{ name: 'local', usedBytes, totalBytes: 100 }];
    return online(`node-${at}`, [], { vitals: vitals({ fullestPool, otherPools, rootPools: ['local'] }) });
  });
  const sorted = sortMembers(
    all,
    { column: 'pool-free', descending: false },
    snapshotOf({ members: all }),
    NOW_MS,
  );
  expect(names(sorted)).toEqual(['node-1', 'node-0']);
});
