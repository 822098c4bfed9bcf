import { expect, it } from 'vitest';
import { listParams } from '../instances/instance-lists.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { accountOf } from './account.ts';
import { pastTitleOf } from './past-title.ts';
import { fromRecord } from './recorded.ts';

it('does not blame the cluster for a workload whose member has no outage in the incident', () => {
  const records = [
    problemInterval('workload-down', 'node-3', 0, 50_000, { params: listParams('restarted', ['db']) }),
    problemInterval('instance-stopped', { kind: 'instance', name: 'web', member: 'node-2' }, 0, 50_000),
  ];
  expect(pastTitleOf(accountOf(records.map(fromRecord)))?.text).toBe('db and web were down for up to 50 s');
});
