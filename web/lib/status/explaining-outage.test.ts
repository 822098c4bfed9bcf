import { expect, it } from 'vitest';
import { identify } from '~domain/problems/detect.ts';
import { CLUSTER } from '~domain/problems/kind.ts';
import { MINUTE, NOW_MS, failed, snapshotOf } from '~domain/testing/snapshots.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import type { PartState } from '~wire/snapshot.ts';
import { explainingOutage } from './explaining-outage.ts';

const problem = (code: ProblemRecord['code']): ProblemRecord => ({
  ...identify(code, { subject: CLUSTER, level: 'critical' }),
  since: { atMs: NOW_MS - MINUTE, witnessed: true },
  seenAtMs: NOW_MS,
});
const LOST = problem('quorum-lost');
const ERROR = failed('lxd-error', MINUTE);

it.each<[string, PartState, ProblemRecord]>([
  ['an error without quorum', ERROR, LOST],
  ['an error during an election', ERROR, problem('electing')],
  ['a rare poll that fails late', failed('blocked', 5 * MINUTE, 0), LOST],
  ['a poll that had failed on only some members', failed('lxd-error', MINUTE, 9 * MINUTE), LOST],
])('explains %s', (_title, part, outage) => {
  expect(explainingOutage(part, snapshotOf({ problems: [outage] }))).toBe(outage.key);
});

it.each<[string, PartState, ProblemRecord]>([
  ['an older error', failed('lxd-error', 9 * MINUTE), LOST],
  ['a malformed response', failed('garbage', MINUTE), LOST],
  ['a missing permission', { ...ERROR, status: 'refused' }, LOST],
  ['an error that outlasts the outage', ERROR, { ...LOST, end: { atMs: NOW_MS, outcome: 'recovered' } }],
  ['an error beside another problem', ERROR, problem('few-voters')],
])('does not explain %s', (_title, part, other) => {
  expect(explainingOutage(part, snapshotOf({ problems: [other] }))).toBeUndefined();
});
