import { expect, it } from 'vitest';
import { listParams } from '../instances/instance-lists.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { accountOf } from './account.ts';
import { describeAccount } from './message.ts';
import { fromRecord } from './recorded.ts';

it.each([
  [
    'with its host',
    problemInterval('workload-down', 'h3', 90_000, null, { params: listParams('pending', ['db']) }),
  ],
  [
    'by itself',
    problemInterval('instance-stopped', { kind: 'instance', name: 'db', member: 'h3' }, 90_000, null),
  ],
])('does not say that an instance is running again after it has gone down again %s', (_, later) => {
  const reboot = problemInterval('rebooted', 'h3', 0, 50_000, {
    params: listParams('restarted', ['db', 'web']),
  });
  const account = accountOf([reboot, later].map(fromRecord));
  const text = describeAccount(account, { situation: null, time: String });
  expect(text).toContain('. web is running again.');
});
