import { describe, expect, it } from 'vitest';
import { FailureKind, type Member, type Probe } from '#core/wire/snapshot.ts';
import {
  POLL_INTERVAL_MS,
  MINUTE,
  NOW_MS,
  STILL_FRESH_MS,
  type SnapshotOverrides,
  TOO_OLD_MS,
  answering,
  evacuated,
  member,
  notProbed,
  offline,
  ok,
  online,
  silent,
  snapshotOf,
  wrong,
} from '../testing/snapshots.ts';
import {
  failureLabel,
  formatLatency,
  reportedStatusOf,
  probeStatusOf,
  productName,
  shapeOf,
  memberSeverity,
} from './member-status.ts';

const live = snapshotOf();
const old = snapshotOf({ parts: { members: ok(TOO_OLD_MS) } });

describe('the shape of a status', () => {
  it.each([
    ['Online', 'online'],
    ['Offline', 'offline'],
    ['Evacuated', 'evacuated'],
    ['Evacuating', 'evacuated'],
    ['Restoring', 'evacuated'],
    ['Blocked', 'attention'],
    ['online', 'attention'],
    ['', 'attention'],
    ['constructor', 'attention'],
  ])('%s is %s', (status, shape) => {
    expect(shapeOf(status)).toBe(shape);
  });
});

describe('reportedStatusOf', () => {
  it('passes an unrecognized status through', () => {
    expect(reportedStatusOf(member('a', { status: 'Hibernating' }), live, NOW_MS)).toEqual({
      word: 'Hibernating',
      shape: 'attention',
      stale: false,
    });
  });

  it('returns Unknown for Online and Offline members once the list is stale', () => {
    for (const each of [online('a'), offline('a')]) {
      expect(reportedStatusOf(each, old, NOW_MS)).toEqual({ word: 'Unknown', shape: 'unknown', stale: true });
    }
  });
});

describe('probe status', () => {
  it.each<[string, Probe, string, string]>([
    ['shows the latency of a successful probe', answering(), 'answering', '2.4 ms'],
    ['is pending before the first probe', notProbed(), 'pending', 'not probed yet'],
    ['stays pending up to the freshness limit', notProbed(STILL_FRESH_MS), 'pending', 'not probed yet'],
    ['is unknown if the first probe is overdue', notProbed(TOO_OLD_MS), 'unknown', 'unknown'],
    ['is unknown after a stale success', answering({ ageMs: TOO_OLD_MS }), 'unknown', 'unknown'],
    ['is unknown after a stale failure', silent({ ageMs: TOO_OLD_MS }), 'unknown', 'unknown'],
    ['shows the cause of a failure', silent({}, 'refused'), 'silent', 'connection refused'],
    [
      'shows "no response" for a failure without a cause',
      { ...silent(), failure: null },
      'silent',
      'no response',
    ],
    [
      'reports a response from a different member',
      wrong('other-member'),
      'wrong',
      'a different member responded',
    ],
  ])('%s', (_what, probe, state, word) => {
    expect(probeStatusOf(probe, live, NOW_MS)).toEqual({ state, word });
  });

  it('has a distinct label for each failure kind', () => {
    const words = FailureKind.options.map(failureLabel);
    expect(new Set(words).size).toBe(words.length);
    for (const word of words) expect(word).toMatch(/^(?:[a-z]|Rollcall)[^.]+$/);
  });
});

it.each([
  [null, 'responding'],
  [0, '0.0 ms'],
  [0.84, '0.8 ms'],
  [9.94, '9.9 ms'],
  [9.95, '10 ms'],
  [12.4, '12 ms'],
  [999.4, '999 ms'],
  [999.5, '1.0 s'],
  [1449, '1.4 s'],
])('formats a latency of %s ms as %s', (ms, words) => {
  expect(formatLatency(ms)).toBe(words);
});

it.each([
  ['lxd', 'LXD'],
  ['incus', 'Incus'],
  [null, 'LXD'],
] as const)('the product %s is called %s', (product, name) => {
  expect(productName({ product })).toBe(name);
});

describe('memberSeverity', () => {
  const of = (each: Member, scene: SnapshotOverrides = {}) => memberSeverity(each, snapshotOf(scene), NOW_MS);

  it('sorts members worst first', () => {
    const worstFirst = [
      offline('offline and wrong', MINUTE, { probe: wrong('garbage') }),
      offline('offline and silent'),
      member('blocked and silent', { status: 'Blocked', probe: silent() }),
      offline('offline yet answering', MINUTE, { probe: answering() }),
      online('online and wrong', [], { probe: wrong('garbage') }),
      online('online and silent', [], { probe: silent() }),
      member('blocked', { status: 'Blocked' }),
      evacuated('evacuated'),
      online('online, not probed lately', [], { probe: answering({ ageMs: MINUTE }) }),
      online('online'),
    ];
    const sorted = worstFirst.toReversed().toSorted((a, b) => of(b) - of(a));
    expect(sorted.map(({ server_name }) => server_name)).toEqual(
      worstFirst.map(({ server_name }) => server_name),
    );
  });

  it('ranks an unreachable evacuated member like a reachable Offline one', () => {
    const dead = of(evacuated('a', MINUTE, { probe: silent() }));
    expect(dead).toBe(of(offline('a', MINUTE, { probe: answering() })));
    expect(dead).toBeGreaterThan(of(evacuated('a')));
  });

  it('ranks unknown as worse than healthy', () => {
    const stale = { parts: { members: ok(MINUTE) } };
    expect(of(online('a'), stale)).toBeGreaterThan(of(online('a')));
    expect(of(online('a', [], { probe: silent() }), stale)).toBeGreaterThan(of(online('a'), stale));
  });

  it('does not increase while the first probe is pending', () => {
    expect(of(online('a', [], { probe: notProbed(POLL_INTERVAL_MS) }))).toBe(of(online('a')));
  });
});
