import { describe, expect, it } from 'vitest';
import type { InstanceGroup } from '#core/wire/account.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { affectedLists } from '../briefing/affected-instances.ts';
import { UNAWAITED, WATCHED, listParams, omittedParams } from '../instances/instance-lists.ts';
import { NO_INSTANCES } from '../instances/instance.ts';
import { limitProblem } from '../problems/project-view.ts';
import { situationOf } from '../problems/situation.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { MINUTE, NOW_MS, offline, snapshotOf, vitals } from '../testing/snapshots.ts';
import { type AccountSources, accountOf } from './account.ts';
import { describeAccount } from './message.ts';
import { pastTitleOf } from './past-title.ts';
import { fromRecord } from './recorded.ts';
import { incidentRowOf } from './table-row.ts';
import { titleOf } from './title.ts';
import { instanceList } from './topics.ts';

const namesOf = (counts: Record<string, number>, prefix = 'app'): string[] =>
  Object.entries(counts).flatMap(([project, length]) =>
    Array.from({ length }, (_, index) => `${project}/${prefix}-${index + 10}`),
  );

const pending = (member: string, names: string[], params: ProblemRecord['params'] = {}): ProblemRecord =>
  problemInterval('workload-down', member, 0, null, {
    params: { ...listParams('pending', names), unknownCount: names.length, ...params },
  });

const groupsOf = (records: readonly ProblemRecord[], sources: AccountSources = {}): InstanceGroup[] =>
  accountOf(records.map(fromRecord), sources).instances;

const limited = <T extends Pick<ProblemRecord, 'subject' | 'params'>>(
  problems: readonly T[],
  ...projects: string[]
): T[] => problems.map((each) => limitProblem(each, projects));

const rack = ['h3', 'h6'].map((member) =>
  pending(member, namesOf({ analytics: 8, payments: 21, shop: 27 }, member)),
);

it('counts each project, largest first, including the names that are not recorded', () => {
  expect(instanceList(groupsOf(rack))).toBe('112 instances (54 in shop, 42 in payments and 16 in analytics)');
  expect(affectedLists(groupsOf(rack))).toMatchObject([
    {
      total: 112,
      projects: [
        { project: 'shop', count: 54 },
        { project: 'payments', count: 42 },
        { project: 'analytics', count: 16 },
      ],
    },
  ]);
});

it('names an instance that is still down before those that are back', () => {
  const reboot = problemInterval('rebooted', 'h3', 0, MINUTE, {
    params: listParams('restarted', ['app', 'cache', 'mail']),
  });
  const down = problemInterval('instance-stopped', { kind: 'instance', name: 'web', member: 'h3' }, 0, null);
  expect(incidentRowOf(accountOf([reboot, down].map(fromRecord)))).toMatchObject({
    down: ['web', 'app', 'cache'],
    downCount: 4,
  });
});

it('tells a team only of its own projects', () => {
  expect(instanceList(groupsOf(limited(rack, 'shop', 'analytics')))).toBe(
    '70 instances (54 in shop and 16 in analytics)',
  );
  const own = groupsOf(limited(rack, 'payments'));
  expect(instanceList(own)).toMatch(/^payments\/.+ and 32 others$/);
  expect(JSON.stringify(own)).not.toMatch(/shop|analytics/);
});

it('names ten instances of several projects', () => {
  const names = namesOf({ analytics: 5, shop: 5 });
  expect(instanceList(groupsOf([pending('h3', names)])).split(/, | and /)).toEqual(names);
});

it('adds up the smallest of many projects', () => {
  const counts = Object.fromEntries(Array.from({ length: 13 }, (_, index) => [`p${index + 1}`, index + 1]));
  expect(instanceList(groupsOf([pending('h3', namesOf(counts))]))).toMatch(
    /^91 instances \(13 in p13, .+ 4 in p4 and 6 in 3 other projects\)$/,
  );
});

it.each([
  [16, '16 instances (12 in shop and 4 in ci)'],
  [17, '17 instances (12 in shop, 4 in ci and 1 more)'],
])('includes the instances that need not come back, of %i that were running', (running, expected) => {
  const instances = { ...NO_INSTANCES, unknown: running, lastKnown: { running, atMs: 0 } };
  const members = [offline('h3', MINUTE, { vitals: vitals({ instances }) })];
  const unawaited = omittedParams(UNAWAITED, [{ project: 'ci', count: 4 }]);
  const situation = situationOf(snapshotOf({ members }), NOW_MS);
  expect(instanceList(groupsOf([pending('h3', namesOf({ shop: 12 }), unawaited)], { situation }))).toBe(
    expected,
  );
});

it('gives no counts for a list that was cut without them', () => {
  const groups = groupsOf([pending('h3', namesOf({ analytics: 3, shop: 3 }), { pendingCount: 50 })]);
  expect(affectedLists(groups)).toMatchObject([{ total: 50, projects: [] }]);
});

it('records and names a watched instance before the others', () => {
  const [names, watched] = [namesOf({ shop: 30 }), 'shop/app-39'];
  const params = { ...listParams('pending', names, new Set([watched])), [WATCHED]: [watched] };
  const groups = groupsOf([pending('h3', names, params)]);
  expect(instanceList(groups)).toMatch(/^shop\/app-39, shop\/app-10, .+ and 20 others$/);
  expect(affectedLists(groups)[0]?.instances[0]).toMatchObject({ name: 'app-39' });
});

it.each([
  [
    { analytics: 3, shop: 30 },
    [
      { project: 'shop', count: 30 },
      { project: 'analytics', count: 3 },
    ],
  ],
  [{ analytics: 1, shop: 2 }, undefined],
  [{ shop: 30 }, undefined],
])('counts %j by project in a row only if names would mislead', (counts, expected) => {
  const params = listParams('restarted', namesOf(counts));
  const problems = [
    problemInterval('offline', 'h3', 0, MINUTE),
    problemInterval('workload-down', 'h3', 0, MINUTE, { params }),
  ];
  expect(incidentRowOf(accountOf(problems.map(fromRecord))).downByProject).toEqual(expected);
});

describe('a member that ran 12 instances that must come back, and 4 others', () => {
  const [names, others] = [namesOf({ shop: 12 }), omittedParams(UNAWAITED, [{ project: 'ci', count: 4 }])];
  const outageFrom = (fromMs: number): ProblemRecord[] => [
    problemInterval('offline', 'h3', fromMs, fromMs + MINUTE),
    problemInterval('workload-down', 'h3', fromMs, fromMs + MINUTE, {
      params: { ...listParams('restarted', names), ...others },
    }),
  ];
  const resolved = outageFrom(0).map(fromRecord);

  it('has all 16 in the row of the open incident', () => {
    const account = accountOf([fromRecord(pending('h3', names, others))]);
    expect(incidentRowOf(account).otherInstances).toBe('16 in an unknown state');
  });

  it('accounts for all 16 after its return', () => {
    const account = accountOf(resolved);
    expect(titleOf(account)?.text).toBe('h3 and 12 instances are back');
    expect(describeAccount(account, { situation: null, time: String })).toContain('4 other instances');
    expect(pastTitleOf(account)?.text).toMatch(/12 instances were down .+, with 4 unwatched also affected$/);
    expect(incidentRowOf(account)).toMatchObject({ downCount: 12, otherInstances: '4 not watched' });
  });

  it('also counts a second member that ran only such others', () => {
    const outage = (toMs: number | null) =>
      fromRecord(problemInterval('offline', 'h4', 0, toMs, { params: { unawaitedCount: 10 } }));
    const open = [fromRecord(pending('h3', names, others)), outage(null)];
    expect(titleOf(accountOf(open))?.text).toContain('26 instances');
    expect(titleOf(accountOf(limited(open, 'shop')))?.text).toContain('12 instances');
    const affected = [
      { project: 'ci', name: 'job', member: 'h4', effect: 'unknown', outcome: 'restarted' } as const,
    ];
    expect(incidentRowOf(accountOf([...resolved, outage(MINUTE)], { affected }))).toMatchObject({
      downCount: 12,
      otherInstances: '14 not watched',
    });
  });

  it('does not count those of a second member whose host stayed up', () => {
    const params = { unawaitedCount: 10, isDaemonOnly: true };
    const daemon = fromRecord(problemInterval('offline', 'h4', 0, MINUTE, { params }));
    expect(accountOf([...resolved, daemon]).unawaited).toBe(4);
  });

  it('counts the others once if it fails twice', () => {
    expect(accountOf([...resolved, ...outageFrom(2 * MINUTE).map(fromRecord)]).unawaited).toBe(4);
  });

  it('does not tell a team of the others', () => {
    expect(accountOf(limited(resolved, 'shop')).unawaited).toBeUndefined();
  });
});
