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
  expect(say(five, 1)).toMatch(/keeps quorum: 4 of 5 .* 3 needed.* 1 more/);
  expect(say(five, 1)).not.toContain('leader');
  expect(say(five, 0)).toMatch(/another leader .* keeps quorum: 4 of 5 .* 3 needed.* 1 more/);
  expect(say(five.slice(0, 3), 1)).toMatch(/keeps quorum: 2 of 3 .* 2 needed.* cannot lose/);
});

it('warns if losing the member would lose quorum', () => {
  const members = [...five.slice(0, 2), offline('node-3')];
  expect(say(members, 0)).toMatch(/database stops: 1 of 3 .* 2 needed/);
  expect(say(five.slice(0, 1), 0)).toMatch(/database stops: 0 of 1 voter, 1 needed/);
});

it('does not subtract a voter that is already down', () => {
  const already = /already .* 2 of 3 .* 2 needed/;
  expect(say([...five.slice(0, 2), offline('node-3')], 2)).toMatch(already);
  expect(say([...five.slice(0, 2), online('node-3', ['database'], { probe: silent() })], 2)).toMatch(already);
});

it('reports an unknown impact or an already lost quorum', () => {
  const gone = failed('unreachable', 60_000);
  expect(say(five.slice(0, 3), 1, { members: gone, server: gone })).toMatch(/unknown/);
  const alone = five.slice(0, 3).map((each, index) => (index === 0 ? each : { ...each, probe: silent() }));
  expect(say(alone, 1, { members: failed('lxd-error', 60_000) })).toMatch(/lost, 1 of 3/);
});

it('reports that losing a spare does not affect quorum', () => {
  const members = [...five.slice(0, 3), online('node-9', [])];
  expect(say(members, 3)).toMatch(/^If node-9 .* keeps running with 3 of 3/);
  const gone = [...five.slice(0, 3), offline('node-9', undefined, { roles: [] })];
  expect(say(gone, 3)).toMatch(/^(?!If).* keeps running with 3 of 3/);
});
