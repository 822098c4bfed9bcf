import { expect, it } from 'vitest';
import { change } from '../testing/history.ts';
import { lifecycle } from '../testing/snapshots.ts';
import { distinctActivity, distinctChanges } from './distinct.ts';
import { INSTANCE_PROBLEM_PHASES } from './problem-changes.ts';

const DB = { source: '/1.0/instances/db', subject: 'db', project: 'default' };
const exit = lifecycle(1, { ...DB, atMs: 0, action: 'instance-shutdown', requestor: null });
const degraded = change(2000, { kind: 'verdict', member: null, before: 'ok', after: 'degraded' });
const silent = change(2000, { kind: 'answering', before: 'answering', after: 'silent', note: null });

it('lists an unexpected stop once, distinguishing instances by project', () => {
  const stop = change(2000, {
    kind: 'instance-problem',
    before: 'db',
    after: INSTANCE_PROBLEM_PHASES.stopped,
  });
  const other = { ...exit, project: 'shop' };
  expect(distinctActivity([degraded, stop], [exit, other])).toEqual({ changes: [stop], events: [other] });
});

it('keeps the stop event that has the requestor', () => {
  const requested = lifecycle(2, { ...DB, atMs: 100, action: 'instance-stopped' });
  expect(distinctActivity([], [requested, exit]).events).toEqual([requested]);
});

it('lists the failure of a member once, at its first evidence', () => {
  expect(distinctActivity([change(20_000), degraded, silent], []).changes).toEqual([
    { ...silent, note: 'reported Offline after 18 s' },
  ]);
});

it('keeps a status that changed during a data gap', () => {
  expect(distinctActivity([change(20_000, { sinceMs: 3000 }), silent], []).changes).toHaveLength(2);
});

it('keeps a cluster status that is critical or has no other entry', () => {
  expect(distinctChanges([degraded, change(2000, { kind: 'part' })])).toEqual([degraded]);
  expect(distinctChanges([{ ...degraded, after: 'critical' }, silent])).toHaveLength(2);
});
