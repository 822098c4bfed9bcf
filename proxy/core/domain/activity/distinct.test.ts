import { expect, it } from 'vitest';
import { change, turned } from '../testing/history.ts';
import { lifecycle } from '../testing/snapshots.ts';
import { summarizeChange } from './change.ts';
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

it.each([
  ['before the status', 20_000],
  ['long before the status', 300_000],
  ['after the status', 500],
])('lists the failure of a member once if the probe fails %s', (_when, statusAtMs) => {
  expect(distinctActivity([change(statusAtMs), degraded, silent], []).changes).toEqual([silent]);
});

it('keeps an Offline status that no probe confirms', () => {
  const changes = [change(200_000), turned(100_000, 'Offline', 'Online'), silent];
  expect(distinctActivity(changes, []).changes).toEqual(changes);
});

it('lists the return of a member once, with its reboot', () => {
  const back = change(90_000, { kind: 'answering', before: 'silent', after: 'answering' });
  const reboot = change(92_000, { kind: 'reboot', before: null, after: null });
  const { changes } = distinctActivity([turned(99_000, 'Offline', 'Online'), reboot, back, silent], []);
  expect(changes.map((each) => [each.atMs, summarizeChange(each)])).toEqual([
    [90_000, 'is back after a reboot'],
    [2000, 'stopped responding'],
  ]);
});

it('does not take a reboot during a data gap for the cause of an observed return', () => {
  const back = change(90_000, { kind: 'answering', before: 'silent', after: 'answering' });
  const reboot = change(92_000, { kind: 'reboot', before: null, after: null, sinceMs: 0 });
  expect(distinctActivity([reboot, back], []).changes.map(summarizeChange)).toEqual([
    'rebooted',
    'is responding again',
  ]);
});

it('omits the status that healing has set', () => {
  const healing = change(60_001, { kind: 'healing', before: null });
  expect(distinctActivity([healing, turned(60_000, 'Offline', 'Evacuated')], []).changes).toEqual([healing]);
});

it('keeps a cluster status that is critical or has no other entry', () => {
  expect(distinctChanges([degraded, change(2000, { kind: 'part' })])).toEqual([degraded]);
  expect(distinctChanges([{ ...degraded, after: 'critical' }, silent])).toHaveLength(2);
});

it('ends with OK if it lists the status that preceded it', () => {
  const back = change(9000, { kind: 'answering', before: 'silent', after: 'answering', note: null });
  const recovering = { ...degraded, atMs: 9000, before: 'unknown' };
  const ok = { ...degraded, atMs: 9100, before: 'degraded', after: 'ok' };
  expect(distinctChanges([ok, recovering, back])).toEqual([ok, recovering, back]);
  expect(distinctChanges([ok, back, degraded, silent])).toEqual([back, silent]);
});

it('attributes only the latest failed probe of a waiting member to the upgrade', () => {
  const back = change(3000, { kind: 'answering', before: 'silent', after: 'answering' });
  const changes = [{ ...silent, atMs: 9000 }, back, silent];
  const outcomes = (waiting: string) =>
    distinctActivity(changes, [], [waiting]).changes.map(({ after }) => after);
  expect(outcomes(silent.member ?? '')).toEqual(['waiting', 'answering', 'silent']);
  expect(outcomes('another')).toEqual(['silent', 'answering', 'silent']);
});
