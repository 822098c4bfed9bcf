import { expect, it } from 'vitest';
import { listFailing, verdictOf } from '#core/domain/testing/reasons.ts';
import { DAY, MINUTE, NOW_MS, failed, pollState, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import type { InstanceProblem } from '#core/wire/instance-problem.ts';
import { identify } from '../detect.ts';

const since = { atMs: NOW_MS - 3000, witnessed: true };
const problem = (name: string, fields: Partial<InstanceProblem> = {}): InstanceProblem => ({
  project: 'default',
  name,
  kind: 'stopped',
  member: 'node-2',
  since,
  watched: true,
  ...fields,
});

it.each<[InstanceProblem[], string]>([
  [[problem('db-1')], 'db-1 stopped at 03:12:04 UTC without a request.'],
  [
    [problem('db-1', { project: 'shop', outOfMemory: true, since: { ...since, atMs: since.atMs - DAY } })],
    'shop/db-1 stopped at 2026-11-22 03:12:04 UTC without a request (out of memory).',
  ],
  [
    [problem('db-1', { since: { ...since, witnessed: false }, lastRunningAtMs: since.atMs - MINUTE })],
    'db-1 stopped between 03:11:04 UTC and 03:12:04 UTC; Rollcall saw no event and cannot tell whether that was requested.',
  ],
  [
    ['a', 'b', 'c', 'd'].map((name) => problem(name)),
    'a, b and 2 others stopped at 03:12:04 UTC without a request.',
  ],
  [[problem('db-1', { kind: 'not-restarted' })], 'db-1 did not come back after node-2 restarted.'],
  [[problem('db-1', { kind: 'error' })], 'db-1 is in Error on node-2.'],
  [
    [problem('db-1', { kind: 'restart-loop', restarts: 4 })],
    'db-1 restarts in a loop: 4 restarts since 03:12:04 UTC.',
  ],
])('describes problem %#', (instanceProblems, sentence) => {
  expect(verdictOf({ instanceProblems })).toMatchObject({ level: 'degraded', sentence });
});

it('reports an unwatched instance as a notice with its subject', () => {
  const { level, reasons } = verdictOf({ instanceProblems: [problem('ci-7', { watched: false })] });
  expect(level).toBe('ok');
  expect(reasons).toMatchObject([
    {
      code: 'instance-stopped',
      level: 'notice',
      members: ['node-2'],
      subjects: [{ kind: 'instance', project: 'default', name: 'ci-7', member: 'node-2' }],
      sinceMs: since.atMs,
    },
  ]);
});

it('formats times with the function of the caller', () => {
  const { reasons } = assess(
    snapshotOf({ instanceProblems: [problem('db-1')] }),
    NOW_MS,
    () => '04:12:04 CET',
  );
  expect(reasons[0]?.text).toContain('at 04:12:04 CET');
});

it.each([
  ['access is denied', { ...pollState(), status: 'refused' }, true],
  ['the list is stale', { ...pollState(), ...failed('timeout', 10 * MINUTE) }, true],
  ['one request failed', { ...pollState(), ...failed('timeout', 1000) }, false],
] as const)('says whether instances are monitored when %s', (_, instances, isMentioned) => {
  expect(verdictOf({ rings: { instances } }).sentence.endsWith('Instances are not monitored.')).toBe(
    isMentioned,
  );
});

const unwatchedInError = (name: string): InstanceProblem => problem(name, { kind: 'error', watched: false });

it('words the notice of an instance as last observed without quorum', () => {
  const scene = { ...listFailing('blocked', 1, MINUTE), instanceProblems: [unwatchedInError('dns')] };
  expect(verdictOf(scene).reasons.at(-1)?.text).toContain('dns was in Error when last observed');
});

it('does not join the notices of an observed and an unobserved instance', () => {
  const states = ['present', 'unobserved'] as const;
  const problems = states.map((state) => {
    const subject = { kind: 'instance', project: 'default', name: state, member: 'node-2' } as const;
    return { ...identify('instance-error', { subject, level: 'notice', state }), since, seenAtMs: NOW_MS };
  });
  const { reasons } = verdictOf({ problems, instanceProblems: states.map(unwatchedInError) });
  expect(reasons.map(({ text }) => text).join()).toMatch(/present is in Error.*unobserved was in Error/);
});
