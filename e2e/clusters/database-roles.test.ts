import { expect, it } from 'vitest';
import { leaderIn, votersIn } from './database-roles.ts';

const member = (server_name: string, ...roles: string[]) => ({ server_name, roles });

it('finds the leader and counts the votes', () => {
  const members = [
    member('a', 'database'),
    member('b', 'database-leader', 'database'),
    member('c', 'database-standby'),
  ];
  expect(leaderIn(members)).toBe('b');
  expect(votersIn(members)).toBe(2);
});

it('counts the leader and the voters of LXD 6', () => {
  const members = [member('a', 'database-voter'), member('b', 'database-leader'), member('c')];
  expect(votersIn(members)).toBe(2);
});

it('finds no leader in an election', () => {
  expect(leaderIn([member('a', 'database'), member('b')])).toBeUndefined();
});

it('rejects input that is not a member list', () => {
  expect(() => leaderIn(null)).toThrow();
  expect(() => votersIn([{ server_name: 'a' }])).toThrow();
});
