import { expect, it } from 'vitest';
import type { Change } from '#core/wire/change.ts';
import { change, turned } from '../testing/history.ts';
import { distinctChanges, findRepetitions } from './distinct.ts';
import { INSTANCE_PROBLEM_PHASES } from './problem-changes.ts';

const degraded = change(2000, { kind: 'verdict', member: null, before: 'ok', after: 'degraded' });
const silent = change(2000, { kind: 'answering', before: 'answering', after: 'silent', note: null });

function distinct(changes: Change[], startsMs: number[] = []): Change[] {
  const repeated = findRepetitions(
    changes.toSorted((a, b) => a.atMs - b.atMs),
    () => startsMs,
  );
  return changes.filter((each) => !repeated.has(each));
}

it('omits the end of a problem that the start of its instance explains', () => {
  const ended = change(90_000, {
    kind: 'instance-problem',
    before: 'db',
    after: INSTANCE_PROBLEM_PHASES.ended,
  });
  expect([distinct([ended], [85_000]), distinct([ended], [0])]).toEqual([[], [ended]]);
});

it.each([
  ['before the status', 20_000],
  ['long before the status', 300_000],
  ['after the status', 500],
])('lists the failure of a member once if the probe fails %s', (_when, statusAtMs) => {
  expect(distinct([change(statusAtMs), degraded, silent])).toEqual([silent]);
});

it('keeps an Offline status that no probe confirms', () => {
  const changes = [change(200_000), turned(100_000, 'Offline', 'Online'), silent];
  expect(distinct(changes)).toEqual(changes);
});

it('lists the return of a member once, with its reboot', () => {
  const back = change(90_000, { kind: 'answering', before: 'silent', after: 'answering' });
  const reboot = change(92_000, { kind: 'reboot', before: null, after: null });
  expect(distinct([turned(99_000, 'Offline', 'Online'), reboot, back, silent])).toEqual([reboot, silent]);
});

it('does not take a reboot during a data gap for the cause of an observed return', () => {
  const back = change(90_000, { kind: 'answering', before: 'silent', after: 'answering' });
  const reboot = change(92_000, { kind: 'reboot', before: null, after: null, sinceMs: 0 });
  expect(distinct([reboot, back])).toEqual([reboot, back]);
});

it('omits the status that healing has set', () => {
  const healing = change(60_001, { kind: 'healing', before: null });
  expect(distinct([healing, turned(60_000, 'Offline', 'Evacuated')])).toEqual([healing]);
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
