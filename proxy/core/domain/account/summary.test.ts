import { expect, it } from 'vitest';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { MINUTE } from '../testing/snapshots.ts';
import { accountOf } from './account.ts';
import { fromRecord } from './recorded.ts';
import { summaryOf } from './summary.ts';

const leftDown = (name: string, params: ProblemRecord['params'], toMs: number | null = null): ProblemRecord =>
  problemInterval(
    'instance-not-restarted',
    { kind: 'instance', name, project: 'default', member: 'h1' },
    0,
    toMs,
    {
      params: { cause: 'outage', causeMember: 'h1', ...params },
    },
  );

function sentencesWith(reason: string, ...problems: ProblemRecord[]): string[] {
  const account = accountOf(
    [problemInterval('silent', 'h1', 0, MINUTE), ...problems].map((each) => fromRecord(each)),
  );
  const context = { time: String, nowMs: 9 * MINUTE, preceding: null, doubts: [] };
  return summaryOf(account, context).filter((sentence) => sentence.includes(reason));
}

it.each([null, 5 * MINUTE])(
  'says once that an instance lacks autostart, if its problem ends at %s',
  (toMs) => {
    expect(sentencesWith('autostart', leftDown('ldap', { noAutostart: true }, toMs))).toEqual([
      expect.stringMatching(/^ldap .* down, because/),
    ]);
  },
);

it('gives each instance that did not start its own reason', () => {
  const problems = [leftDown('ldap', { noAutostart: true }), leftDown('db', { startError: 'No disk' })];
  expect(sentencesWith('autostart', ...problems)).toEqual([expect.stringMatching(/^ldap did not start/)]);
  expect(sentencesWith('No disk', ...problems)).toEqual([expect.stringMatching(/^The start of db failed/)]);
});
