import { describe, expect, it } from 'vitest';
import { UNREACHABLE_KEY } from '~domain/problems/record.ts';
import { responseOf } from '~domain/testing/assessed.ts';
import {
  type SnapshotOverrides,
  MINUTE,
  NOW_MS,
  blocked,
  evacuated,
  failed,
  memberRow,
  offline,
  online,
  silent,
  snapshotOf,
  threeHealthy,
  vitals,
} from '~domain/testing/snapshots.ts';
import type { Flapping } from '~wire/flapping.ts';
import type { Member } from '~wire/snapshot.ts';
import { pageAssessment } from '#web/lib/status/page-assessment.ts';
import { DEAD_STANDALONE } from '../testing/standalone.ts';
import { membersWithProblems, wallMembers } from './wall-members.ts';

function tilesOf(scene: SnapshotOverrides, { nowMs = NOW_MS, flapping = [] as Flapping[] } = {}) {
  const view = { ...responseOf(snapshotOf(scene)), flapping };
  const { verdict, briefing } = pageAssessment(view, nowMs, false);
  return wallMembers({ view, briefing, look: verdict.level, stale: verdict.level === 'unknown', nowMs });
}

const withFourth = (member: Member) => ({ members: [...threeHealthy(), member] });
const host = (overrides: Parameters<typeof vitals>[0] = {}) =>
  online('node-4', [], { vitals: vitals(overrides) });

describe('a current tile', () => {
  it('has the running count, memory and storage', () => {
    const tile = tilesOf(withFourth(host())).at(-1);
    expect(tile).toMatchObject({ isCalm: true, running: ['3 running'] });
    expect(tile?.usage[0]).toBe('memory 25% · storage 20%');
  });

  it('omits a reading that is too old', () => {
    const tile = tilesOf(withFourth(host({ poolsAtMs: NOW_MS - 10 * MINUTE }))).at(-1);
    expect(tile?.usage[0]).toBe('memory 25%');
  });

  it.each([
    [6, NOW_MS, 'load 150%'],
    [4, NOW_MS, null],
    [6, NOW_MS - 10 * MINUTE, null],
  ])('flags only a current load that exceeds the CPU threads, case %#', (load, stateAtMs, expected) => {
    const member = host({ load: [load, 1, 1], cpuThreads: 4, stateAtMs });
    expect(tilesOf(withFourth(member)).at(-1)?.overload).toBe(expected);
  });

  it('omits the count while the instance list fails', () => {
    const slowPolls = { instances: { ...failed('timeout', 0), everyMs: MINUTE } };
    expect(tilesOf({ ...withFourth(host()), rings: slowPolls }).at(-1)?.running).toEqual([]);
  });

  it('mentions instances in error', () => {
    const counts = { running: 1, stopped: 0, frozen: 0, error: 1, other: 0 };
    const instances = { ...counts, containers: 2, virtualMachines: 0 };
    expect(tilesOf(withFourth(host({ instances }))).at(-1)?.running[0]).toBe('1 running, 1 in error');
  });

  it('states planned maintenance and its duration', () => {
    expect(tilesOf(withFourth(evacuated('node-4'))).at(-1)).toMatchObject({
      icon: { shape: 'evacuated', past: false },
      status: ['Evacuated for 4 min', 'Evacuated'],
    });
  });

  it('flags a flapping member while it is online', () => {
    const flapping = [{ member: 'node-4', times: 6, atLeast: false, lastAtMs: NOW_MS }];
    expect(tilesOf(withFourth(host()), { flapping }).at(-1)).toMatchObject({
      icon: { shape: 'attention' },
      status: ['Online, flapped 6x', 'flapped 6x'],
    });
  });
});

describe('a dead member', () => {
  it('has no tile if the headline names it', () => {
    const members = memberRow(12, (name, number) => (number === 12 ? offline(name) : online(name)));
    expect(tilesOf({ members }).map(({ name }) => name)).toEqual(
      members.slice(0, 11).map(({ server_name }) => server_name),
    );
  });

  it('has no tile if the headline has its configured name', () => {
    expect(tilesOf(DEAD_STANDALONE)).toEqual([]);
  });

  it('never reads Online or shows numbers if the headline only counts it', () => {
    const dead = memberRow(4, (name) => online(`dead-${name}`, [], { probe: silent(), vitals: vitals() }));
    const tiles = membersWithProblems(tilesOf({ members: [...threeHealthy(), ...dead] }));
    expect(tiles).toHaveLength(4);
    for (const { status, running, usage } of tiles) {
      expect(status.join()).toMatch(/^Unreachable/);
      expect(status.join()).not.toContain('Online');
      expect([...running, ...usage]).toEqual([]);
    }
  });
});

describe('stale data', () => {
  it('shows each last known status without numbers', () => {
    const members = [host(), offline('node-5'), online('node-6', [], { probe: silent() })];
    const tiles = tilesOf({ members }, { nowMs: NOW_MS + 10 * MINUTE });
    expect(tiles.map(({ status, icon }) => [status, icon])).toEqual([
      [['was Online'], { shape: 'unknown', past: true }],
      [['was Offline'], { shape: 'offline', past: true }],
      [['was Unreachable'], { shape: 'offline', past: true }],
    ]);
    expect(tiles.flatMap(({ running, usage }) => [...running, ...usage])).toEqual([]);
  });

  it('puts a dead standalone server in the past only once its probe is old', () => {
    const view = responseOf(snapshotOf(DEAD_STANDALONE));
    const statusAt = (nowMs: number) =>
      wallMembers({ view, briefing: [], look: 'unknown', stale: true, nowMs })[0]?.status.at(-1);
    expect(statusAt(NOW_MS)).toBe('Unreachable');
    expect(statusAt(NOW_MS + 10 * MINUTE)).toBe('was Unreachable');
  });

  describe('before the first poll after a restart', () => {
    const probe = { ...silent({ forMs: 10 * MINUTE }), observedAtMs: NOW_MS - MINUTE };
    const pending = { ...failed('timeout', 10 * MINUTE), status: 'pending', failure: null } as const;
    const incident = {
      id: 'a1',
      cluster: 'prod',
      title: 'The cluster is unreachable',
      severity: 'unknown',
      currentSeverity: 'unknown',
      startedAtMs: NOW_MS - 10 * MINUTE,
      endedAtMs: null,
      acknowledgment: null,
    } as const;
    const statusesOf = (scene: SnapshotOverrides) =>
      tilesOf({ ...scene, parts: { members: pending, server: pending } }).map(({ status }) => status);

    it('keeps the last status of a dead standalone server', () => {
      const members = [online('nas', [], { probe })];
      expect(statusesOf({ ...DEAD_STANDALONE, members })).toEqual([['was Unreachable']]);
    });

    it.each([
      [[UNREACHABLE_KEY], 'was Unreachable'],
      [[], 'was Online'],
    ])('blames the members of a silent cluster only if its incident does: %j', (openProblems, status) => {
      const members = memberRow(2, (name) => online(name, [], { probe }));
      expect(statusesOf({ members, incident: { ...incident, openProblems } })).toEqual([[status], [status]]);
    });
  });

  it('does not blame the members if none of them responds', () => {
    const members = memberRow(2, (name) => online(name, [], { probe: silent() }));
    const parts = { members: failed('timeout', MINUTE), server: failed('timeout', MINUTE) };
    expect(tilesOf({ members, parts }).map(({ status }) => status)).toEqual([['was Online'], ['was Online']]);
  });

  it('calls them unreachable once an incident confirms the outage', () => {
    const members = memberRow(2, (name) => online(name, [], { probe: silent() }));
    const parts = { members: failed('timeout', MINUTE), server: failed('timeout', MINUTE) };
    const view = responseOf(snapshotOf({ members, parts }));
    const tiles = wallMembers({ view, briefing: [], look: 'unreachable', stale: true, nowMs: NOW_MS });
    expect(tiles.map(({ status }) => status.at(-1))).toEqual(['Unreachable', 'Unreachable']);
  });
});

it('orders the members with problems worst first', () => {
  const members = [...threeHealthy(), evacuated('a'), blocked('b', 'waiting'), offline('c')];
  const tiles = tilesOf({ members }, { nowMs: NOW_MS + 10 * MINUTE });
  expect(membersWithProblems(tiles).map(({ name }) => name)).toEqual(['c', 'b', 'a']);
});
