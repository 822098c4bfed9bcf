/** History keeps the name that a member had at the time. These functions attribute it to the same machine later. */

import type { ProblemRecord } from '#core/wire/problem.ts';
import type { MemberRename } from '#core/wire/series.ts';
import { endOf, isMemberOutage, memberDownKey } from '../problems/record.ts';

/**
 * Returns the name at `toMs` of the member that had `name` at `fromMs`, which can be the later time. Returns null if
 * the name belongs to another member then, and this one has none. `renames` are sorted oldest first.
 */
export function nameAt(
  renames: readonly MemberRename[],
  name: string,
  fromMs: number,
  toMs: number,
): string | null {
  const between = renames.filter(
    ({ atMs }) => atMs > Math.min(fromMs, toMs) && atMs <= Math.max(fromMs, toMs),
  );
  const steps =
    fromMs <= toMs
      ? between
      : between.toReversed().map((each) => ({ ...each, before: each.after, after: each.before }));
  let current = name;
  for (const [index, { atMs }] of steps.entries()) {
    if (steps[index - 1]?.atMs === atMs) continue;
    // Renames that are seen together can swap names.
    const together = steps.filter((each) => each.atMs === atMs);
    const own = together.find(({ before }) => before === current);
    const spansRemoval =
      own?.namesakeRemovedAtMs !== undefined && own.namesakeRemovedAtMs > Math.min(fromMs, toMs);
    // Going forward, the removed machine keeps its name. Going back, the renamed one had not joined yet.
    if (spansRemoval && fromMs > toMs) return null;
    if (own !== undefined && !spansRemoval) current = own.after;
    else if (together.some(({ after }) => after === current)) return null;
  }
  return current;
}

/** Like `nameAt`, for a record of a period. If the rename lies in that period, the record can have either name. */
export function followName(
  renames: readonly MemberRename[],
  name: string,
  { fromMs, toMs }: { fromMs: number; toMs: number },
  atMs = Infinity,
): string | null {
  const isNewName = nameAt(renames, name, fromMs, toMs - 1) === null;
  return nameAt(renames, name, isNewName ? toMs - 1 : fromMs, atMs);
}

/** Returns nothing for the problem of a removed member whose name another one has taken. */
function underLastName(problem: ProblemRecord, renames: readonly MemberRename[]): ProblemRecord[] {
  const { subject, params, worst, seenAtMs } = problem;
  const period = { fromMs: seenAtMs, toMs: Math.max(seenAtMs + 1, endOf(problem)) };
  const follow = (name: string): string | null => followName(renames, name, period);
  const member = subject.member === null ? null : follow(subject.member);
  if (member === null && subject.member !== null) return [];
  const inParams = (own: ProblemRecord['params']): ProblemRecord['params'] => ({
    ...own,
    ...(own.causeMember && { causeMember: follow(own.causeMember) }),
    ...(own.hidden && { hidden: own.hidden.flatMap((name) => follow(name) ?? []) }),
  });
  return [
    {
      ...problem,
      key: isMemberOutage(problem) ? memberDownKey(member) : problem.key,
      subject: { ...subject, member, name: subject.kind === 'member' ? member : subject.name },
      members: problem.members.flatMap((name) => follow(name) ?? []),
      params: inParams(params),
      ...(worst && { worst: { ...worst, params: inParams(worst.params) } }),
    },
  ];
}

/**
 * Returns the problems under the members' last names, for their lanes, outages and availability. Incidents refer to the
 * recorded keys, so do not match them with the result.
 */
export function underLastNames(
  problems: readonly ProblemRecord[],
  renames: readonly MemberRename[] = [],
): readonly ProblemRecord[] {
  if (renames.length === 0) return problems;
  const followed = new Set(problems.flatMap((each) => underLastName(each, renames)));
  // A rename ends an open outage as if the member had been removed, and starts another one under the new name.
  for (const { atMs, after } of renames) {
    const member = nameAt(renames, after, atMs, Infinity);
    const own = [...followed].filter((each) => isMemberOutage(each) && each.subject.member === member);
    const first = own.find(
      (each) => each.end?.outcome === 'removed' && each.seenAtMs < atMs && endOf(each) >= atMs,
    );
    if (first?.end === undefined) continue;
    const rest = own.find(({ seenAtMs }) => seenAtMs >= atMs && seenAtMs <= endOf(first));
    followed.delete(first);
    if (rest !== undefined) followed.delete(rest);
    followed.add(
      rest ? { ...rest, since: first.since } : { ...first, end: { ...first.end, outcome: 'superseded' } },
    );
  }
  return [...followed].toSorted((a, b) => a.since.atMs - b.since.atMs);
}
