/** Recognizes the outage of a whole failure domain, so that texts can name a rack instead of its members. */

import type { AccountProblem } from '#core/wire/account.ts';
import { isMemberOutage } from '../problems/record.ts';
import { type Clause, named, words } from '../text/clause.ts';

type FailedDomain = { name: string; size: number };

const countMembers = (problems: readonly AccountProblem[]): number =>
  new Set(problems.map(({ subject }) => subject.member)).size;

/**
 * Returns the domain if the problems are outages of all of its members and of no others. The records have the domain
 * as it was then, so a later move of a member does not rename an incident.
 */
export function failedDomainOf(problems: readonly AccountProblem[]): FailedDomain | undefined {
  const name = problems[0]?.params.domain;
  if (typeof name !== 'string') return undefined;
  const size = countMembers(problems);
  // An operator removes members, not a rack.
  const isWhole = problems.every(
    (each) =>
      isMemberOutage(each) &&
      each.state !== 'removed' &&
      each.params.domain === name &&
      each.params['domainSize'] === size,
  );
  if (!isWhole) return undefined;
  const downAt = (atMs: number): AccountProblem[] =>
    problems.filter(({ startedAtMs, endedAtMs }) => startedAtMs <= atMs && atMs <= (endedAtMs ?? Infinity));
  // Members that reboot one after another never take their domain down.
  const wereDownTogether = problems.some(({ startedAtMs }) => countMembers(downAt(startedAtMs)) === size);
  return wereDownTogether ? { name, size } : undefined;
}

/** Returns `the 8 members of rack-3` for a whole domain, and otherwise `names`. */
export function hostsClause(problems: readonly AccountProblem[], names: string): Clause {
  const domain = failedDomainOf(problems);
  return domain ? words(`the ${domain.size} members of ${domain.name}`) : named(names);
}
