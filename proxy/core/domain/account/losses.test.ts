import { expect, it } from 'vitest';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { listParams } from '../instances/instance-lists.ts';
import { limitProblem } from '../problems/project-view.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { accountOf } from './account.ts';
import { memberOutagesOf } from './member-outages.ts';
import { describeAccount } from './message.ts';
import { pastTitleOf } from './past-title.ts';
import { fromRecord } from './recorded.ts';
import { titleOf } from './title.ts';

const end = { atMs: 40_000, outcome: 'removed' } as const;
const removal = (params: ProblemRecord['params'] = {}): ProblemRecord =>
  problemInterval('offline', 'h3', 0, end.atMs, { end, params });
const workload = (...names: string[]): ProblemRecord =>
  problemInterval('workload-down', 'h3', 0, end.atMs, { end, params: listParams('removed', names) });

function textsOf(records: readonly ProblemRecord[], projects: string[] | null = null) {
  const account = accountOf(
    records.map((each) => fromRecord(projects ? limitProblem(each, projects) : each)),
  );
  return {
    title: titleOf(account)?.text,
    pastTitle: pastTitleOf(account)?.text,
    message: describeAccount(account, { situation: null, time: () => '03:29' }),
    onPage: memberOutagesOf('h3', records)[0]?.instances,
  };
}

it('counts the stopped instances among those that were lost', () => {
  expect(textsOf([removal({ lostCount: 3 }), workload('mail', 'web')])).toEqual({
    title: expect.stringContaining('mail, web and 1 other were lost'),
    pastTitle: expect.stringContaining('3 instances were lost'),
    message: expect.stringContaining('Recreate'),
    onPage: '3 lost',
  });
});

it('gives a bound for a removal that fell into an election', () => {
  const unseen = { ...removal({ lostCount: 1 }), end: { ...end, afterMs: 10_000 } };
  expect(textsOf([unseen]).message).toMatch(/^By 03:29, h3 was removed by force, [^.]+\. Recreate/);
});

it('reports the loss if none of the instances was running', () => {
  expect(textsOf([removal({ lostCount: 1 })]).title).toContain('1 instance was lost');
});

it('does not tell a team about the losses of other projects', () => {
  const records = [removal({ lostCount: 3 }), workload('mail', 'shop/db')];
  expect(textsOf(records, ['shop']).title).toContain(', and shop/db was lost');
  expect(textsOf(records, ['lab']).message).not.toMatch(/lost|mail/);
});

it.each([
  ['an empty member is removed', [removal()]],
  [
    'an instance is deleted from a member that returns',
    [problemInterval('offline', 'h3', 0, 30_000), workload('mail')],
  ],
])('calls nothing lost if %s', (_case, records) => {
  expect(JSON.stringify(textsOf(records))).not.toMatch(/lost|Recreate/);
});
