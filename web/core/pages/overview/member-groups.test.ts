import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { voterSpread } from '~domain/database/voter-spread.ts';
import { snapshots } from '~domain/testing/arbitraries.ts';
import { NOW_MS, offline, online, snapshotOf } from '~domain/testing/snapshots.ts';
import { assess } from '~domain/verdict/assess.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { type MemberGroup, membersByDomain, membersByGroup } from './member-groups.ts';
import { sortForGroups } from './member-rows.ts';

const domains = (snapshot: ClusterSnapshot, shown: readonly Member[] = snapshot.members): MemberGroup[] => {
  const { quorum } = assess(snapshot, NOW_MS);
  return membersByDomain(
    voterSpread(snapshot, quorum, NOW_MS).domains,
    sortForGroups(shown, snapshot, NOW_MS),
  );
};
const read = (lanes: readonly MemberGroup[]) =>
  lanes.map(({ name, members, count, voters }) => [
    name,
    members.map(({ server_name }) => server_name),
    count,
    voters,
  ]);

const snapshot = snapshotOf({
  members: [
    online('node-10', [], { failure_domain: 'rack-2', groups: ['gpu', 'default'] }),
    online('node-2', ['database'], { failure_domain: 'rack-10', groups: ['default'] }),
    online('node-1', ['database-leader'], { failure_domain: 'rack-2', groups: [] }),
    offline('node-3', undefined, {
      failure_domain: 'rack-2',
      groups: ['default'],
      roles: ['database-standby'],
    }),
  ],
  groups: [{ name: 'gpu', description: 'With graphics cards', members: [] }],
});

describe('lanes', () => {
  it('of failure domains sort naturally, with unhealthy members first, then voters', () => {
    expect(read(domains(snapshot))).toEqual([
      ['rack-2', ['node-3', 'node-1', 'node-10'], 3, 1],
      ['rack-10', ['node-2'], 1, 1],
    ]);
  });

  it('of groups list a member in each of its groups, and ungrouped members last', () => {
    const lanes = membersByGroup(snapshot, sortForGroups(snapshot.members, snapshot, NOW_MS));
    expect(read(lanes)).toEqual([
      ['default', ['node-3', 'node-2', 'node-10'], 3, 1],
      ['gpu', ['node-10'], 1, 0],
      [null, ['node-1'], 1, 1],
    ]);
    expect(lanes.map(({ description }) => description)).toEqual(['', 'With graphics cards', '']);
  });

  it('count all members despite a filter, and are hidden if none match', () => {
    const [one] = snapshot.members;
    const shown = one === undefined ? [] : [one];
    expect(read(domains(snapshot, shown))).toEqual([['rack-2', ['node-10'], 3, 1]]);
    expect(read(membersByGroup(snapshot, shown))).toEqual([
      ['default', ['node-10'], 3, 1],
      ['gpu', ['node-10'], 1, 0],
    ]);
  });

  it('include every member and have unique keys', async () => {
    await fc.assert(
      fc.property(snapshots, (some) => {
        for (const lanes of [domains(some), membersByGroup(some, some.members)]) {
          const names = new Set(
            lanes.flatMap(({ members }) => members.map(({ server_name }) => server_name)),
          );
          expect(names).toEqual(new Set(some.members.map(({ server_name }) => server_name)));
          expect(new Set(lanes.map(({ key }) => key)).size).toBe(lanes.length);
        }
      }),
    );
  });
});
