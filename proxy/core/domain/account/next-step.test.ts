import { expect, it } from 'vitest';
import { problemInterval } from '../testing/problem-intervals.ts';
import { accountOf } from './account.ts';
import { stepsOf } from './next-step.ts';
import { fromRecord } from './recorded.ts';

it.each([
  [{ operation: 'start', error: 'No disk' }, /^Fix the cause/],
  [{}, /check their logs/],
])('sends the operator to the logs only if no error is known: %o', (params, advice) => {
  const problems = ['db', 'web'].map((name) => {
    const subject = { kind: 'instance', name, project: 'default', member: 'h1' } as const;
    return fromRecord(problemInterval('instance-stopped', subject, 0, null, { params }));
  });
  expect(stepsOf(accountOf(problems), null)[0]?.step.text).toMatch(advice);
});
