/** Matches the members of two member lists, even if some were renamed. */

import type { LxdMember } from '#core/wire/snapshot.ts';

type MemberAddress = Pick<LxdMember, 'server_name' | 'url'> & Partial<Pick<LxdMember, 'failure_domain'>>;

/** Indexes members by URL, omitting duplicate URLs. */
const byUniqueUrl = <T extends MemberAddress>(members: readonly T[]): Map<string, T> =>
  new Map(
    [...Map.groupBy(members, ({ url }) => url)].flatMap(([url, [one, ...others]]) =>
      one === undefined || others.length > 0 ? [] : [[url, one]],
    ),
  );

/** Fast check for the common case that names, URLs and order are unchanged. */
export const isSameList = (before: readonly MemberAddress[], after: readonly MemberAddress[]): boolean =>
  before.length === after.length &&
  after.every(
    ({ server_name, url }, index) => server_name === before[index]?.server_name && url === before[index].url,
  );

/**
 * Returns a function that finds a member in the earlier list. It matches by URL, because names can be
 * swapped, and falls back to the name if the URL changed. A standalone server can change both when it becomes
 * a cluster, so its successor is otherwise the first member, which founded the cluster.
 */
export function predecessorsOf<T extends MemberAddress>(
  before: readonly T[],
  after: readonly MemberAddress[],
): (member: MemberAddress) => T | undefined {
  const names = new Map(before.map((member) => [member.server_name, member]));
  if (names.size === after.length && isSameList(before, after))
    return (member) => names.get(member.server_name);
  const [standalone] = before;
  if (standalone?.failure_domain === '' && before.length === 1) {
    const successor =
      after.find(({ url }) => url === standalone.url) ??
      after.find(({ server_name }) => server_name === standalone.server_name) ??
      after[0];
    return ({ server_name }) => (server_name === successor?.server_name ? standalone : undefined);
  }
  const [oldByUrl, newByUrl] = [byUniqueUrl(before), byUniqueUrl(after)];
  const hasSameUrl = ({ url }: MemberAddress): boolean => oldByUrl.has(url) && newByUrl.has(url);
  const byName = new Map(
    before.filter((member) => !hasSameUrl(member)).map((member) => [member.server_name, member]),
  );
  return (member) => (hasSameUrl(member) ? oldByUrl.get(member.url) : byName.get(member.server_name));
}
