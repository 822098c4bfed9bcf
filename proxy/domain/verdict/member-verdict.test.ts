import { describe, expect, it } from 'vitest';
import { type MemberVerdict, assessMember } from './member-verdict.ts';
import type { Member } from '../../wire/snapshot.ts';
import {
  GIB,
  MINUTE,
  NOW_MS,
  SECOND,
  type SnapshotOverrides,
  blocked,
  evacuated,
  failed,
  notProbed,
  offline,
  online,
  ring,
  silent,
  snapshotOf,
  vitals,
  wrong,
} from '../testing/snapshots.ts';

const one = online('node-1', ['database-leader', 'database']);
const two = online('node-2');

/** Assesses the third member of a cluster whose other two members are healthy. */
function judge(third: Member, differs: SnapshotOverrides = {}): MemberVerdict {
  const snapshot = snapshotOf({ members: [one, two, third], ...differs });
  return assessMember(third, snapshot, NOW_MS);
}

const used = (differs: Parameters<typeof vitals>[0]): Member =>
  online('node-3', undefined, { vitals: vitals(differs) });
const memory = (usedGib: number) => ({
  memory: { totalBytes: 64 * GIB, usedBytes: usedGib * GIB, freeBytes: null },
});

describe('a healthy member', () => {
  it.each([
    ['without metrics', online('node-3'), 'node-3 is online and responds in 2.4 ms.'],
    ['that idles', used({}), 'node-3 is online and responds in 2.4 ms. Load 6%, memory 25%.'],
    [
      'with some memory used',
      used(memory(40)),
      'node-3 is online and responds in 2.4 ms. Load 6%, memory 63%.',
    ],
    [
      'with a high load',
      used({ load: [9, 5, 3] }),
      'node-3 is online and responds in 2.4 ms. Load 113%, memory 25%.',
    ],
    [
      'with a pool that is nearly full',
      used({ fullestPool: { name: 'local', usedBytes: 92 * GIB, totalBytes: 100 * GIB } }),
      'node-3 is online. Storage pool local is 92% full on node-3.',
    ],
    ['with little memory left', used(memory(60)), 'node-3 is online. Memory is 94% used on node-3.'],
    [
      'that was not probed yet',
      online('node-3', undefined, { probe: notProbed() }),
      'node-3 is online and has not been probed yet.',
    ],
    ['in maintenance', evacuated('node-3'), 'node-3 has been evacuated for 4 min. It responds in 2.4 ms.'],
  ])('%s', (_what, member, sentence) => {
    expect(judge(member)).toMatchObject({ level: 'ok', sentence });
  });

  it('is assessed from fresh readings only', () => {
    const old = { stateAtMs: NOW_MS - 31 * SECOND, resourcesAtMs: NOW_MS - 31 * SECOND };
    expect(judge(used({ ...old, load: [9, 9, 9] })).sentence).toBe(
      'node-3 is online and responds in 2.4 ms.',
    );
    const slow = { rings: { state: { ...ring(), everyMs: MINUTE } } };
    expect(judge(used({ ...old, load: [9, 9, 9] }), slow).sentence).toContain('Load ');
  });
});

describe('an unhealthy member', () => {
  it.each([
    ['offline', offline('node-3'), 'node-3 has been offline for 4 min. It is unreachable (no response).'],
    [
      'offline and refusing',
      offline('node-3', 4 * MINUTE, { probe: silent({ forMs: 4 * MINUTE }, 'refused') }),
      'node-3 has been offline for 4 min. It is unreachable (connection refused).',
    ],
    [
      'offline and hanging',
      offline('node-3', 4 * MINUTE, { probe: silent({ forMs: 4 * MINUTE }, 'tls-timeout') }),
      'node-3 has been offline for 4 min. It is unreachable (no response, TLS handshake timed out).',
    ],
    [
      'unreachable but listed as Online',
      online('node-3', undefined, { probe: silent({ forMs: 12 * SECOND }) }),
      'node-3 unreachable for 12 s; LXD reports Online.',
    ],
    [
      'with a different member at its address',
      online('node-3', undefined, { probe: wrong('other-member') }),
      'Unexpected response from node-3: a different member responded.',
    ],
    ['blocked', blocked('node-3', 'Too old'), 'node-3 is blocked: Too old.'],
    [
      'blocked and unreachable',
      blocked('node-3', 'Too old', { probe: silent({ forMs: 12 * SECOND }) }),
      'node-3 unreachable for 12 s; LXD reports Blocked. node-3 is blocked: Too old.',
    ],
  ])('%s', (_what, member, sentence) => {
    expect(judge(member)).toMatchObject({ level: 'degraded', sentence });
  });

  it('is not blamed for the problems of other members', () => {
    const snapshot = snapshotOf({ members: [one, offline('node-2'), offline('node-3')] });
    expect(assessMember(one, snapshot, NOW_MS)).toMatchObject({ level: 'ok', reasons: [] });
    const [, second] = snapshot.members;
    if (second === undefined) throw new Error('no second member in the scene');
    expect(assessMember(second, snapshot, NOW_MS).sentence).toBe(
      'node-2 has been offline for 4 min. It is unreachable (no response).',
    );
  });
});

describe('the verdict of a member without a reliable status', () => {
  const listOld = { parts: { members: failed('lxd-error', 20 * SECOND) } };

  it('reports the probe result while the member list is stale', () => {
    expect(judge(online('node-3'), listOld)).toMatchObject({
      level: 'unknown',
      sentence: 'node-3 responds in 2.4 ms; its status in LXD is 20 s old.',
    });
  });

  it('reports that LXD shows every member as Offline', () => {
    const members = [one, two, online('node-3')].map((each) => ({ ...each, status: 'Offline' }));
    const snapshot = snapshotOf({ members });
    const [first] = members;
    if (first === undefined) throw new Error('no member in the scene');
    expect(assessMember(first, snapshot, NOW_MS)).toMatchObject({
      level: 'unknown',
      sentence: 'node-1 responds in 2.4 ms; LXD shows every member as Offline, so its status is unreliable.',
    });
  });

  it('is unknown if no member responds', () => {
    const cutOff = [one, two, online('node-3')].map((each) => ({
      ...each,
      probe: silent({ forMs: 20 * SECOND }),
    }));
    const lost = failed('timeout', 20 * SECOND);
    const snapshot = snapshotOf({ members: cutOff, parts: { members: lost, server: lost } });
    const [first] = cutOff;
    if (first === undefined) throw new Error('no member in the scene');
    expect(assessMember(first, snapshot, NOW_MS)).toMatchObject({
      level: 'unknown',
      sentence: 'Unknown whether node-1 is up: it is unreachable, and its status in LXD is 20 s old.',
    });
  });
});
