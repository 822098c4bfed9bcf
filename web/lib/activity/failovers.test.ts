import { expect, it } from 'vitest';
import { NOW_MS, SECOND } from '~domain/testing/snapshots.ts';
import type { RecordedChange } from '~wire/change.ts';
import { mergeActivity } from './activity.ts';
import { failoversByChange } from './failovers.ts';

const roles = (id: number, member: string, before: string, after: string): RecordedChange => ({
  id,
  atMs: NOW_MS + id * SECOND,
  kind: 'roles',
  member,
  before,
  after,
  note: null,
  sinceMs: null,
});
const demoted = roles(2, 'node-3', 'database', '');
const promoted = roles(3, 'node-4', 'database-standby', 'database');

it('shows a failover as one activity line above its cause', () => {
  const cause: RecordedChange = { ...roles(1, 'node-3', 'Online', 'Offline'), kind: 'status' };
  const standby = roles(4, 'node-6', '', 'database-standby');
  expect(mergeActivity([standby, promoted, demoted, cause], [])).toMatchObject([
    {
      kind: 'failover',
      atMs: standby.atMs,
      moves: [
        { member: 'node-4', role: 'voter' },
        { member: 'node-6', role: 'stand-by' },
        { member: 'node-3', role: 'spare' },
      ],
    },
    { kind: 'changes', change: cause },
  ]);
});

it.each<[string, RecordedChange]>([
  ['happens much later', { ...promoted, atMs: NOW_MS + 60 * SECOND }],
  ['affects the same member', { ...promoted, member: 'node-3' }],
  ['includes another role', { ...promoted, after: 'database, event-hub' }],
  ['happened during a data gap', { ...promoted, sinceMs: NOW_MS }],
])('does not group a role change that %s', (_name, change) => {
  expect(failoversByChange([change, demoted]).size).toBe(0);
});
