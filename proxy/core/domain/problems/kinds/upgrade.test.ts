import { describe, expect, it } from 'vitest';
import { testReasons, verdictOf } from '#core/domain/testing/reasons.ts';
import {
  MINUTE,
  answering,
  blocked,
  evacuated,
  failed,
  offline,
  online,
  silent,
  snapshotOf,
} from '#core/domain/testing/snapshots.ts';
import type { Member } from '#core/wire/snapshot.ts';

const older = (name: string, roles = ['database-voter']) =>
  blocked(name, 'LXD version is older than other members', { roles });
const newer = (name: string, waitsForMs: number) =>
  blocked(name, 'LXD version is newer than other members', {
    roles: ['database-voter'],
    probe: silent({ forMs: waitsForMs }),
  });
const leader = older('node-1', ['database-leader']);
const progress =
  'node-2 runs a newer version, and serves no requests until all members do. node-1 and node-3 still run LXD 6.1.';

testReasons(
  {
    blocked: [
      [
        'one member is upgraded',
        { members: [leader, newer('node-2', 4 * MINUTE), older('node-3')] },
        'degraded',
        progress,
        ['node-1', 'node-2', 'node-3'],
      ],
      [
        'all but one member are upgraded',
        { members: [leader, newer('node-2', 4 * MINUTE), newer('node-3', MINUTE)] },
        'degraded',
        'node-2 and node-3 run a newer version, and serve no requests until all members do. node-1 still runs LXD 6.1.',
        ['node-1', 'node-2', 'node-3'],
      ],
      [
        'the upgraded member was evacuated first',
        {
          members: [
            leader,
            evacuated('node-2', 4 * MINUTE, { roles: [], probe: silent({ forMs: MINUTE }) }),
            older('node-3'),
          ],
        },
        'degraded',
        progress,
        ['node-1', 'node-2', 'node-3'],
      ],
      [
        'the upgraded member has no heartbeat yet',
        { members: [leader, offline('node-2', MINUTE, { roles: [] }), older('node-3')] },
        'degraded',
        progress,
        ['node-1', 'node-2', 'node-3'],
      ],
      [
        'the last probe of a member predates its upgrade',
        { members: [leader, { ...newer('node-2', 0), probe: answering() }, older('node-3')] },
        'degraded',
        progress,
        ['node-1', 'node-2', 'node-3'],
      ],
      [
        'the last probe of an evacuated member predates its upgrade',
        { members: [leader, evacuated('node-2', MINUTE, { roles: [] }), older('node-3')] },
        'degraded',
        'Members run different versions. node-1 and node-3 still run LXD 6.1.',
        ['node-1', 'node-3'],
      ],
      [
        'one of two evacuated members is upgraded',
        {
          members: [
            leader,
            evacuated('node-2', MINUTE, { roles: [] }),
            evacuated('node-3', MINUTE, { roles: [] }),
          ],
        },
        'degraded',
        'Members run different versions. node-1 still runs LXD 6.1.',
        ['node-1'],
      ],
      [
        'LXD does not say which members are outdated',
        { members: ['node-1', 'node-2', 'node-3'].map((name) => blocked(name, 'Needs updating')) },
        'degraded',
        'Members run different versions. node-1, node-2 and node-3 are blocked.',
        ['node-1', 'node-2', 'node-3'],
      ],
    ],
  },
  [
    [
      'offline',
      'for an upgraded member that waits for the others',
      { members: [leader, offline('node-2', MINUTE, { roles: [] }), older('node-3')] },
    ],
    [
      'silent',
      'for an upgraded member that waits for the others',
      { members: [leader, newer('node-2', MINUTE), older('node-3')] },
    ],
  ],
);

it('reports a member that has waited an hour for an upgrade separately', () => {
  const { sentence, reasons, quorum } = verdictOf({
    members: [leader, newer('node-2', 60 * MINUTE), older('node-3')],
  });
  const halted = 'node-2 has been waiting for 1 h: it will not respond until node-1 and node-3 are upgraded.';
  expect(sentence).toBe(`${progress} ${halted}`);
  expect(reasons[1]).toMatchObject({
    level: 'degraded',
    members: ['node-2'],
    text: halted,
  });
  expect(quorum).toMatchObject({ state: 'holds', present: 3, voters: 3 });
});

describe('an Incus upgrade, which blocks only outdated members', () => {
  const behind = (name: string, differs: Partial<Member> = {}): Member =>
    blocked(name, 'Needs updating to newer version', { roles: ['database'], ...differs });
  const { cluster } = snapshotOf();
  const incus = { cluster: { ...cluster, product: 'incus' as const } };

  it('is one problem, and waiting members count toward quorum', () => {
    const waits = online('node-2', ['database'], { probe: silent({ forMs: MINUTE }) });
    const { sentence, reasons, quorum } = verdictOf({
      ...incus,
      members: [behind('node-1', { roles: ['database-leader', 'database'] }), waits, behind('node-3')],
    });
    expect(sentence).toBe(progress.replace('LXD', 'Incus'));
    expect(reasons.map(({ code }) => code)).toEqual(['blocked']);
    expect(quorum).toMatchObject({ state: 'holds', present: 3 });
  });

  it('is only a notice while the up-to-date members respond', () => {
    const { level, reasons } = verdictOf({
      ...incus,
      members: [online('node-1', ['database-leader', 'database']), behind('node-2'), online('node-3')],
    });
    expect([level, reasons.map(({ code }) => code)]).toEqual(['ok', ['mixed-versions']]);
  });

  it('is not a quorum loss if the last member responds before the others', () => {
    const waits = (name: string) => online(name, ['database'], { probe: silent({ forMs: MINUTE }) });
    const members = [behind('node-1', { probe: answering({ forMs: 0 }) }), waits('node-2'), waits('node-3')];
    const { level, quorum } = verdictOf({ ...incus, members, parts: { members: failed('blocked', 3000) } });
    expect([level, quorum.state]).toEqual(['degraded', 'unknown']);
  });
});
