import { expect, it } from 'vitest';
import { NOW_MS, failed, memberRow, offline, online, silent, snapshotOf } from '~domain/testing/snapshots.ts';
import { describeLossImpact } from './loss-impact.ts';

const five = memberRow(5, (name, number) =>
  online(name, number === 1 ? ['database-leader', 'database'] : ['database']),
);
const say = (members: typeof five, index: number, parts = {}): string => {
  const snapshot = snapshotOf({ members, parts });
  const member = members[index];
  if (member === undefined) throw new Error('member not found in the fixture');
  return describeLossImpact(member, snapshot, NOW_MS);
};

it('counts the remaining voters', () => {
  expect(say(five, 1)).toBe(
    'If node-2 stops, the database keeps quorum: 4 of 5 voters, 3 needed. After that, it can lose 1 more.',
  );
  expect(say(five, 0)).toBe(
    'If node-1 stops, another leader is elected and the database keeps quorum: 4 of 5 voters, 3 needed. After that, it can lose 1 more.',
  );
  expect(say(five.slice(0, 3), 1)).toBe(
    'If node-2 stops, the database keeps quorum: 2 of 3 voters, 2 needed. After that, it cannot lose another.',
  );
});

it('warns if losing the member would lose quorum', () => {
  const members = [...five.slice(0, 2), offline('node-3')];
  expect(say(members, 0)).toBe('If node-1 stops, the cluster database stops: 1 of 3 voters, 2 needed.');
  expect(say(five.slice(0, 1), 0)).toBe(
    'If node-1 stops, the cluster database stops: 0 of 1 voter, 1 needed.',
  );
});

it('does not subtract a voter that is already down', () => {
  const already = 'The cluster database already runs without it: 2 of 3 voters up, 2 needed.';
  expect(say([...five.slice(0, 2), offline('node-3')], 2)).toBe(already);
  expect(say([...five.slice(0, 2), online('node-3', ['database'], { probe: silent() })], 2)).toBe(already);
});

it('reports an unknown impact or an already lost quorum', () => {
  const gone = failed('unreachable', 60_000);
  expect(say(five.slice(0, 3), 1, { members: gone, server: gone })).toBe(
    'The impact of losing this member is currently unknown.',
  );
  const alone = five.slice(0, 3).map((each, index) => (index === 0 ? each : { ...each, probe: silent() }));
  expect(say(alone, 1, { members: failed('lxd-error', 60_000) })).toBe(
    'Quorum is lost, 1 of 3 voters up. Bring the other voters back online.',
  );
});

it('reports that losing a spare does not affect quorum', () => {
  const members = [...five.slice(0, 3), online('node-9', [])];
  expect(say(members, 3)).toBe('If node-9 stops, the cluster database keeps running with 3 of 3 voters.');
  const gone = [...five.slice(0, 3), offline('node-9', undefined, { roles: [] })];
  expect(say(gone, 3)).toBe('The cluster database keeps running with 3 of 3 voters.');
});
