import { describe, expect, it } from 'vitest';
import { NOW_MS, member, offline, online, silent } from '#core/domain/testing/snapshots.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { detectStaleView } from './stale-view.ts';

const LEADER = ['database-leader', 'database'];

/** Three members that were healthy in the previous list. */
const [leader, two, three] = [online('node-1', LEADER), online('node-2'), online('node-3')];
const before = [leader, two, three];
const calm = { answeringMember: 'node-2', before, listedAtMs: NOW_MS, unsettled: false };
const afterTrouble = { ...calm, unsettled: true };

const backSince = (atMs: number): Member['probe'] => ({
  ...three.probe,
  since: { atMs, witnessed: true },
});

const down = (name: string, roles = ['database']): Member => offline(name, 0, { roles });

it('rejects a list in which most voters have become Offline, if they have no route', () => {
  const unrouted = before.map((each): Member => ({ ...each, probe: { ...silent(), state: 'pending' } }));
  const context = { ...afterTrouble, answeringMember: null, before: unrouted };
  expect(detectStaleView([leader, down('node-2'), down('node-3')], context)).toMatchObject({
    kind: 'stale-view',
  });
  expect(detectStaleView([leader, two, down('node-3')], context)).toBeNull();
});

describe('a member list is accepted', () => {
  it.each([
    ['all are online', before, calm],
    [
      'an unreachable member is Offline',
      [leader, two, down('node-3')],
      {
        ...calm,
        before: [
          online('node-1', LEADER),
          online('node-2'),
          online('node-3', undefined, { probe: silent() }),
        ],
      },
    ],
    ['a reachable member goes Offline without a recent failure', [leader, two, down('node-3')], calm],
    [
      'a reachable member was already Offline',
      [leader, two, down('node-3')],
      {
        ...afterTrouble,
        before: [
          online('node-1', LEADER),
          online('node-2'),
          offline('node-3', 0, { probe: online('x').probe }),
        ],
      },
    ],
    [
      'a recovered member is Offline until its first heartbeat',
      [leader, two, down('node-3')],
      {
        ...afterTrouble,
        before: [leader, two, online('node-3', undefined, { probe: backSince(NOW_MS + 1000) })],
      },
    ],
    [
      'an unreachable leader is Offline',
      [down('node-1', LEADER), two, three],
      {
        ...afterTrouble,
        before: [online('node-1', LEADER, { probe: silent() }), online('node-2'), online('node-3')],
      },
    ],
    ['the responding member is unknown', [leader, two, down('node-3')], { ...calm, answeringMember: null }],
    ['the responding member is evacuated', [leader, member('node-2', { status: 'Evacuated' }), three], calm],
    ['there is no previous list', [leader, down('node-3')], { ...afterTrouble, before: [] }],
    ['the list is empty', [], calm],
  ])('when %s', (_what, listed, circumstances) => {
    expect(detectStaleView(listed, circumstances)).toBeNull();
  });
});

describe('a member list is stale', () => {
  it.each([
    [
      'all are Offline',
      before.map(({ server_name, roles }) => down(server_name, roles)),
      calm,
      'every member',
    ],
    ['the only member is Offline', [down('node-1')], { ...calm, answeringMember: null }, 'every member'],
    ['the responding member is Offline', [leader, down('node-2'), three], calm, 'node-2, which returned it,'],
    ['a reachable leader is Offline', [down('node-1', LEADER), two, three], calm, 'the leader node-1'],
    [
      'a reachable member goes Offline after a recent failure',
      [leader, two, down('node-3')],
      afterTrouble,
      'node-3',
    ],
  ])('when %s', (_what, listed, circumstances, who) => {
    const failure = detectStaleView(listed, circumstances);
    expect(failure?.kind).toBe('stale-view');
    expect(failure?.message).toContain(who);
  });
});
