/** Formats member names and durations for status messages. */

import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Member, Since } from '#core/wire/snapshot.ts';
import type { Reason } from '#core/wire/verdict.ts';
import { countOf, namesIn } from '../instances/instance-lists.ts';
import { shapeOf } from '../members/member-status.ts';
import { formatDuration } from '../text/duration.ts';

type NameListOptions = {
  /** The maximum number of items. The count of the omitted names is one of them. */
  max?: number;
  /** The length of the whole list, if `names` is only its beginning. */
  total?: number;
};

/** Joins names into a list, such as `node-1 and node-2` or `node-1, node-2 and 3 others`. */
export function nameList(
  names: readonly string[],
  { max = 3, total = names.length }: NameListOptions = {},
): string {
  const items = names.slice(0, total > max ? max - 1 : max);
  const omitted = total - items.length;
  if (omitted > 0) items.push(`${omitted} ${omitted === 1 ? 'other' : 'others'}`);
  const last = items.pop() ?? '';
  return items.length === 0 ? last : `${items.join(', ')} and ${last}`;
}

/** Joins a capped list in a problem's parameters, and counts the names that it omits. */
export const listedNames = (problem: Pick<ProblemRecord, 'params'>, list: string): string =>
  nameList(namesIn(problem, list), { total: countOf(problem, list) });

export const namesOf = (members: readonly Member[]): string =>
  nameList(members.map((member) => member.server_name));

/**
 * Returns the text to append after the worst problem in views that show only one sentence. One additional
 * problem is included in full. Several are summarized as a count and the affected members.
 */
export function otherProblemsSuffix(worst: Reason, others: readonly Reason[]): string {
  const [first, second] = others;
  if (second === undefined) return first === undefined ? '' : ` ${first.text}`;
  const mentioned = new Set(worst.members);
  const additional = new Set(others.flatMap(({ members }) => members).filter((name) => !mentioned.has(name)));
  return ` ${others.length} more problems${additional.size === 0 ? '' : `, also affecting ${nameList([...additional])}`}.`;
}

/** Picks the singular or plural form for the number of members. */
export const singularOrPlural = (members: readonly Member[], one: string, many: string): string =>
  members.length === 1 ? one : many;

/** Returns the member names followed by "is" or "are", such as `node-1 and node-2 are`. */
export const namesWithBe = (members: readonly Member[]): string =>
  `${namesOf(members)} ${singularOrPlural(members, 'is', 'are')}`;

/** Returns the member names followed by "has" or "have", such as `node-1 and node-2 have`. */
export const namesWithHave = (members: readonly Member[]): string =>
  `${namesOf(members)} ${singularOrPlural(members, 'has', 'have')}`;

export const earliest = (sinces: readonly Since[]): Since | undefined =>
  sinces.toSorted((a, b) => a.atMs - b.atMs)[0];

/** Returns the earliest start time among the members, or undefined if there is none. */
export const earliestSince = (
  members: readonly Member[],
  sinceOf: (member: Member) => Since | undefined,
): Since | undefined => earliest(members.flatMap((member) => sinceOf(member) ?? []));

/** Returns when the member first went Offline or failed a probe, or undefined if neither is the case. */
export const downSince = (member?: Member): Since | undefined =>
  member &&
  earliest([
    ...(shapeOf(member.status) === 'offline' ? [member.statusSince] : []),
    ...(member.probe.state === 'silent' || member.probe.state === 'wrong' ? [member.probe.since] : []),
  ]);

/**
 * Returns a duration suffix such as ` for 4 min`. It uses ` for at least 4 min` if the start was not
 * observed, and `, the longest for 4 min` if the durations differ.
 */
export function durationSuffix(
  members: readonly Member[],
  sinceOf: (member: Member) => Since,
  nowMs: number,
): string {
  const sinces = members
    .map(sinceOf)
    .toSorted((a, b) => a.atMs - b.atMs || Number(a.witnessed) - Number(b.witnessed));
  const durations = sinces.map(({ atMs }) => formatDuration(nowMs - atMs));
  const [longest] = durations;
  // Omit durations under a second, so that a newly recorded change does not read "for 0 s".
  if (longest === undefined || longest === formatDuration(0)) return '';
  const allEqual = durations.every((duration) => duration === longest);
  const witnessed = allEqual ? sinces.every((since) => since.witnessed) : sinces[0]?.witnessed === true;
  return `${allEqual ? '' : ', the longest'} for ${witnessed ? '' : 'at least '}${longest}`;
}

export const instanceCount = (count: number): string => `${count} ${count === 1 ? 'instance' : 'instances'}`;

/** Returns a clause such as `db and web stay stopped`, or an empty text. If `max` is 0, it counts the instances. */
export function leftStoppedClause(problems: readonly Pick<ProblemRecord, 'params'>[], max: number): string {
  const total = problems.reduce((sum, each) => sum + countOf(each, 'leftStopped'), 0);
  const names = problems.flatMap((each) => namesIn(each, 'leftStopped'));
  const subject = max === 0 ? instanceCount(total) : nameList(names, { max, total });
  return total === 0 ? '' : `${subject} ${total === 1 ? 'stays' : 'stay'} stopped`;
}

/** Describes why an instance is down, such as `after the failed evacuation of node-2`. */
export const afterCause = (cause: string, member: string, hasFailed: boolean): string =>
  cause === 'healing'
    ? `after the cluster evacuated ${member}`
    : `after the ${hasFailed ? 'failed ' : ''}${cause === 'evacuate' ? 'evacuation' : cause} of ${member}`;

export function percentRange({ problems }: { problems: readonly Pick<ProblemRecord, 'params'>[] }): string {
  const percents = problems.map(({ params }) => Number(params.percent ?? params.threshold));
  const [min, max] = [Math.min(...percents), Math.max(...percents)];
  return min === max ? `${max}%` : `${min}% to ${max}%`;
}
