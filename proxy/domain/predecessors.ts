/** Matches members between two member lists, across renames. */
import type { LxdMember } from '../wire/snapshot.ts';

type Listed = Pick<LxdMember, 'server_name' | 'url'>;

/** Indexes members by URL, omitting duplicate URLs. */
const byOwnUrl = <T extends Listed>(members: readonly T[]): Map<string, T> =>
  new Map(
    [...Map.groupBy(members, ({ url }) => url)].flatMap(([url, [one, ...others]]) =>
      one === undefined || others.length > 0 ? [] : [[url, one]],
    ),
  );

/** Fast check for the common case that names, URLs and order are unchanged. */
export const isSameList = (before: readonly Listed[], after: readonly Listed[]): boolean =>
  before.length === after.length &&
  after.every(
    ({ server_name, url }, place) => server_name === before[place]?.server_name && url === before[place].url,
  );

/**
 * Returns a function that finds a member in the earlier list. It matches by URL, because names can be
 * swapped, and falls back to the name if the URL changed.
 */
export function predecessorsOf<T extends Listed>(
  before: readonly T[],
  after: readonly Listed[],
): (member: Listed) => T | undefined {
  const names = new Map(before.map((member) => [member.server_name, member]));
  if (names.size === after.length && isSameList(before, after))
    return (member) => names.get(member.server_name);
  const [was, is] = [byOwnUrl(before), byOwnUrl(after)];
  const stayed = ({ url }: Listed): boolean => was.has(url) && is.has(url);
  const byName = new Map(
    before.filter((member) => !stayed(member)).map((member) => [member.server_name, member]),
  );
  return (member) => (stayed(member) ? was.get(member.url) : byName.get(member.server_name));
}
