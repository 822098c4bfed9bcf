import { describe, expect, it } from 'vitest';
import { memberFaults } from '~domain/members/listed-members.ts';
import {
  MINUTE,
  NOW_MS,
  SECOND,
  answering,
  evacuated,
  failed,
  offline,
  online,
  silent,
  snapshotOf,
  vitals,
  wrong,
} from '~domain/testing/snapshots.ts';
import type { Member } from '~wire/snapshot.ts';
import { toWallMembers, problemLabels, membersWithProblems, statusNotes } from './wall-members.ts';

const well = online('a', ['database-leader', 'database']);
const quiet = online('b', undefined, { probe: silent({ forMs: 12 * SECOND }) });
const odd = online('c', undefined, { probe: wrong('garbage') });
const down = offline('d', 4 * MINUTE);
const away = evacuated('e', 2 * MINUTE);
const all = [well, quiet, odd, down, away];

type Differs = Parameters<typeof snapshotOf>[0] & { stale?: boolean };

const onWall = (members: readonly Member[], { stale = false, ...differs }: Differs = {}) => {
  const snapshot = snapshotOf({ members: [...members], ...differs });
  return toWallMembers(members, {
    snapshot,
    nowMs: NOW_MS,
    stale,
    marks: new Map(),
    faults: memberFaults(snapshot, NOW_MS),
  });
};

describe('a member on the wall', () => {
  it('has short labels for the server status and the probe', () => {
    expect(
      onWall(all).map(({ name, status, probeLabel, leader }) => [name, status, probeLabel, leader]),
    ).toEqual([
      ['a', 'Online', '2.4 ms', true],
      ['b', 'Online', 'unreachable', false],
      ['c', 'Online', 'bad response', false],
      ['d', 'Offline 4 min', 'unreachable', false],
      ['e', 'Evacuated 2 min', '2.4 ms', false],
    ]);
  });

  it('is not green if its probe is stale', () => {
    const probe = { ...well.probe, observedAtMs: NOW_MS - 10 * MINUTE };
    expect(onWall([{ ...well, probe }])[0]?.worse.shape).toBe('unknown');
  });

  it('shows only known, fresh metrics', () => {
    const numbers = (member: Member) =>
      onWall([member])[0]?.metrics.map(({ kind, value, utilization }) => [kind, value, utilization]);
    const busy = online('a', undefined, { vitals: vitals({ fullestPool: null, cpuThreads: 4 }) });
    expect(numbers(busy)).toEqual([
      ['load', '0.50', 0.125],
      ['mem', '25%', 0.25],
    ]);
    const old = online('a', undefined, { vitals: vitals({ stateAtMs: NOW_MS - MINUTE }) });
    expect(numbers(old)?.map(([kind]) => kind)).toEqual(['mem', 'disk']);
    expect(numbers(well)).toEqual([]);
  });

  it('loses its metrics, leader label and instance states when it is unreachable', () => {
    const leader = { ...well, vitals: vitals() };
    const lost = { leader: false, metrics: [], instances: { groups: [{ status: 'Unknown', count: 4 }] } };
    expect(onWall([leader])[0]).toMatchObject({ leader: true, metrics: { length: 3 } });
    expect(onWall([{ ...leader, probe: silent() }])[0]).toMatchObject(lost);
    expect(onWall([{ ...leader, status: 'Offline' }])[0]).toMatchObject(lost);
    expect(onWall([leader], { stale: true })[0]).toMatchObject(lost);
  });

  it('has a note only for a problem that the status does not show', () => {
    const back = offline('f', MINUTE, { probe: answering() });
    expect(onWall([...all, back]).map((member) => statusNotes(member, true)[0])).toEqual([
      undefined,
      'unreachable',
      'bad response',
      'unreachable',
      undefined,
      'reachable',
    ]);
  });

  it('has short forms of its problem label', () => {
    expect(onWall(all).map(problemLabels)).toEqual([
      ['2.4 ms'],
      ['unreachable', 'no reply'],
      ['bad response', 'bad reply'],
      ['Offline 4 min', 'Offline'],
      ['Evacuated 2 min', 'Evacuated'],
    ]);
  });

  it('shows the probe result if the LXD status would hide it', () => {
    const dead = evacuated('a', 2 * MINUTE, { probe: silent() });
    const alive = offline('b', 4 * MINUTE, { probe: answering() });
    expect(onWall([well, dead, alive]).map((each) => [problemLabels(each)[1], each.worse.shape])).toEqual([
      [undefined, 'online'],
      ['Evacuated, unreachable', 'offline'],
      ['Offline, reachable', 'offline'],
    ]);
  });

  it('takes its shape from the worse of status and probe', () => {
    expect(onWall(all).map(({ worse }) => worse.shape)).toEqual([
      'online',
      'offline',
      'attention',
      'offline',
      'evacuated',
    ]);
  });

  it('shows its disk usage as a problem if the verdict reports a full pool', () => {
    const fullestPool = { name: 'local', usedBytes: 97, totalBytes: 100 };
    const member = online('a', undefined, { vitals: vitals({ fullestPool }) });
    const [full] = membersWithProblems(onWall([member, well]));
    expect(full).toMatchObject({ name: 'a', worse: { shape: 'attention', past: false } });
    expect(full && problemLabels(full)).toEqual(['disk 97%']);
    expect(membersWithProblems(onWall([member], { problems: [] }))).toEqual([]);
  });

  it('is listed if it has a problem, worst first', () => {
    expect(membersWithProblems(onWall(all)).map(({ name }) => name)).toEqual(['d', 'c', 'b', 'e']);
    expect(membersWithProblems(onWall([well]))).toEqual([]);
  });
});

describe('a member on a wall with stale data', () => {
  /** No member list or probe result has arrived for a minute. */
  const old = { parts: { members: failed('timeout', MINUTE) }, stale: true };
  const gone = (member: Member): Member => ({
    ...member,
    probe: {
      ...member.probe,
      observedAtMs: NOW_MS - MINUTE,
      since: { atMs: NOW_MS - 10 * MINUTE, witnessed: true },
    },
  });
  const drawnAs = (members: readonly Member[], differs: Differs) =>
    onWall(members, differs).map(({ worse: { shape, past } }) => (past ? `was ${shape}` : shape));

  it('shows its last known state, or unknown if it was healthy', () => {
    expect(drawnAs(all.map(gone), old)).toEqual([
      'was unknown',
      'was offline',
      'was attention',
      'was offline',
      'was evacuated',
    ]);
  });

  it('is listed with its last known problem, worst first', () => {
    expect(
      membersWithProblems(onWall(all.map(gone), old)).map((each) => [each.name, problemLabels(each)]),
    ).toEqual([
      ['d', ['was Offline', 'was Offline']],
      ['c', ['was Online, had a bad response', 'had a bad response', 'had bad reply']],
      ['b', ['was Online, was unreachable', 'was unreachable', 'had no reply']],
      ['e', ['was Evacuated', 'was Evacuated']],
    ]);
    expect(membersWithProblems(onWall([gone(well)], old))).toEqual([]);
  });

  it('is not singled out if all members became unreachable together', () => {
    const cut = [well, down].map((member) => ({ ...member, probe: silent({ forMs: 30 * SECOND }) }));
    expect(drawnAs(cut, old)).toEqual(['was unknown', 'was offline']);
    expect(onWall(cut, old).map(({ probeLabel }) => probeLabel)).toEqual(['unreachable', 'unreachable']);
    const before = [well, quiet].map((member, index) => ({
      ...member,
      probe: silent({ forMs: index === 0 ? 30 * SECOND : 5 * MINUTE }),
    }));
    expect(membersWithProblems(onWall(before, old)).map(({ name }) => name)).toEqual(['b']);
  });

  it('leads with the probe result only while that result is current', () => {
    const headlines = (members: Member[], differs: Differs) =>
      onWall(members, differs).map(({ probeHeadlines }) => probeHeadlines[0]);
    expect(headlines([well, quiet], { parts: old.parts })).toEqual(['Responds', 'Unreachable 12 s']);
    expect(headlines([well, quiet].map(gone), old)).toEqual([undefined, undefined]);
    expect(headlines([well, quiet], {})).toEqual([undefined, undefined]);
  });

  it('shows its current probe result if probes still distinguish the members', () => {
    const noList = { parts: { members: failed('timeout', MINUTE) } };
    expect(drawnAs(all, noList)).toEqual(['was unknown', 'offline', 'attention', 'offline', 'was evacuated']);
    expect(
      membersWithProblems(onWall(all, noList)).map((each) => [each.name, problemLabels(each)[0]]),
    ).toEqual([
      ['d', expect.stringMatching(/^Unreachable \d.*, was Offline$/)],
      ['c', expect.stringMatching(/^Bad response \d.*, was Online$/)],
      ['b', 'Unreachable 12 s, was Online'],
      ['e', 'was Evacuated'],
    ]);
    const back = offline('f', 4 * MINUTE, { probe: answering() });
    expect(onWall([well, back], noList).map(problemLabels)[1]?.[0]).toBe('was Offline, reachable');
  });
});
