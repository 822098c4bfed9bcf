/** Counts how the instances of an account fared, for the cells of a table. */

import type { Account, InstanceGroup } from '#core/wire/account.ts';
import { tally } from './instance-groups.ts';
import { groupsByResult } from './outcome.ts';
import { inState } from './topics.ts';

/** Returns the instances that are or were down. */
export const lostInstances = (account: Account): InstanceGroup[] =>
  inState(account, 'down', 'restarted', 'moved', 'stopped', 'removed');

const OTHER_RESULTS = [
  ['stopping', 'being stopped'],
  ['unknown', 'in an unknown state'],
  ['dependent', 'on a failed pool or network'],
  ['probably-running', 'probably running'],
  ['kept-running', 'kept running'],
] as const;

/** Returns phrases such as `3 kept running`. */
export const describeOtherInstances = (account: Account): string[] => [
  ...OTHER_RESULTS.flatMap(([state, label]) => {
    const { total } = tally(groupsByResult(account, state));
    return total === 0 ? [] : `${total} ${label}`;
  }),
  ...(account.unawaited === undefined ? [] : [`${account.unawaited} not watched`]),
];
