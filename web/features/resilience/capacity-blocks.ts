import type { MemberCapacity } from '~features/resilience/wire/resilience.ts';

/** A narrower block would be hidden by its own borders. */
const MIN_BLOCK_SHARE = 0.008;

export type Block = { key: string; label: string; bytes: number; kind: 'limit' | 'usage' | 'merged' };

/** The number of bytes that the full width of the chart represents. All members share it. */
export const scaleOf = (capacity: readonly MemberCapacity[]): number =>
  capacity.reduce(
    (max, { totalBytes, usedBytes, committedBytes }) =>
      Math.max(max, totalBytes ?? 0, usedBytes ?? 0, committedBytes ?? 0),
    1,
  );

/** Returns a block for each instance of known size, and one last block for those that are too small to draw. */
export function blocksOf({ instances }: MemberCapacity, scaleBytes: number): Block[] {
  const blocks = instances.flatMap(({ project, name, bytes, basis }): Block[] =>
    bytes === null
      ? []
      : [{ key: `${project}/${name}`, label: name, bytes, kind: basis === 'usage' ? 'usage' : 'limit' }],
  );
  const isSmall = ({ bytes }: Block): boolean => bytes / scaleBytes < MIN_BLOCK_SHARE;
  const small = blocks.filter(isSmall);
  if (small.length < 2) return blocks;
  const bytes = small.reduce((sum, block) => sum + block.bytes, 0);
  return [
    ...blocks.filter((block) => !isSmall(block)),
    { key: 'merged', label: `${small.length} smaller`, bytes, kind: 'merged' },
  ];
}
