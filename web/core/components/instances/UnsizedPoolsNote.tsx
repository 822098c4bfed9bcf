import type { UnsizedPool } from '~wire/instance-usage.ts';

const REMEDIES = new Map([
  ['dir', 'A dir pool needs project quotas on ext4 or XFS.'],
  ['btrfs', 'A btrfs pool needs quotas, which setting a size on any root disk turns on.'],
]);

const NAMES = new Intl.ListFormat('en-US');

type UnsizedPoolsNoteProps = { pools: readonly UnsizedPool[] | undefined; className?: string | undefined };

/** Lists the pools that report no sizes, and how to enable sizes. */
export function UnsizedPoolsNote({ pools = [], className }: UnsizedPoolsNoteProps) {
  const names = [...new Set(pools.map(({ name }) => name))];
  if (names.length === 0) return null;
  const subject = names.length === 1 ? `Pool ${names[0]} reports` : `Pools ${NAMES.format(names)} report`;
  const remedies = new Set(pools.flatMap(({ driver }) => REMEDIES.get(driver) ?? []));
  return <p className={className}>{[`${subject} no sizes of containers.`, ...remedies].join(' ')}</p>;
}
