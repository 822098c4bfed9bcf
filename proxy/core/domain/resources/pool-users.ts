/** The instances that use a storage pool, in the parameters of a problem. */

import type { Instance } from '#core/wire/instance.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { countOf, listParams, namesIn } from '../instances/instance-lists.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { instanceCount, nameList } from '../problems/phrases.ts';

type WithParams = Pick<ProblemRecord, 'params'>;

export const POOL_USERS = 'users';
const MAX_NAMES = 10;

/** A stopped instance loses nothing. */
export const usesPool = ({ status, pools: own = [] }: Instance, pools: readonly string[]): boolean =>
  status !== 'Stopped' && own.some((name) => pools.includes(name));

/** `instances` is null if Rollcall cannot see them. */
export function poolUserParams(
  instances: readonly Instance[] | null,
  pools: readonly string[],
): ProblemRecord['params'] {
  if (instances === null) return {};
  const users = instances.filter((each) => usesPool(each, pools));
  return {
    ...listParams(POOL_USERS, users.map(qualifiedName)),
    projects: [...new Set(users.map(({ project }) => project))].toSorted(),
  };
}

/** Returns a clause such as `6 instances use it`. */
export const usersClause = (count: number): string =>
  `${instanceCount(count)} ${count === 1 ? 'uses' : 'use'} it`;

export function describePoolUsers(problems: readonly WithParams[]): string {
  const known = problems.filter(({ params }) => POOL_USERS in params);
  if (known.length === 0) return 'Rollcall cannot see which instances use it.';
  const total = known.reduce((sum, each) => sum + countOf(each, POOL_USERS), 0);
  if (total === 0) return 'No running instance that Rollcall can see uses it.';
  const names = known.flatMap((each) => namesIn(each, POOL_USERS)).toSorted();
  return `It is used by ${nameList(names.slice(0, MAX_NAMES), { max: Infinity, total })}.`;
}
