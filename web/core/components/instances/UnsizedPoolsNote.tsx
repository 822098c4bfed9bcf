import { nameList } from '~domain/problems/phrases.ts';
import type { UnsizedPool } from '~wire/instance-usage.ts';

const REMEDIES = new Map([
  ['dir', 'A dir pool needs project quotas on ext4 or XFS.'],
  ['btrfs', 'A btrfs pool needs quotas, which setting a size on any root disk turns on.'],
]);

const NAMES = new Intl.ListFormat('en-US');

type UnsizedPoolsNoteProps = { pools: readonly UnsizedPool[] | undefined; className?: string | undefined };

/** Lists the pools that report no sizes, and how to enable sizes. */
export function UnsizedPoolsNote({ pools = [], className }: UnsizedPoolsNoteProps) {
  if (pools.length === 0) return null;
  const byPlace = Map.groupBy(pools, ({ members }) => (members ? ` on ${nameList(members)}` : ''));
  const sentences = [...byPlace].map(([place, group]) => {
    const names = NAMES.format(group.map(({ name }) => name));
    const subject = group.length === 1 ? `Pool ${names}${place} reports` : `Pools ${names}${place} report`;
    return `${subject} no sizes of containers.`;
  });
  const remedies = new Set(pools.flatMap(({ driver }) => REMEDIES.get(driver) ?? []));
  return <p className={className}>{[...sentences, ...remedies].join(' ')}</p>;
}
