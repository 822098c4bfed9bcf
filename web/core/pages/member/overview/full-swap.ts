import { share, validUsage } from '~domain/resources/usage.ts';
import type { MemberState } from '~wire/detail.ts';
import { formatShare } from '#web/lib/text/units.ts';

/** A healthy host also swaps out idle pages, so less than this says little. */
const NEARLY_FULL = 0.9;

type Swap = Pick<MemberState['sysinfo'], 'total_swap' | 'free_swap'>;

/** Returns null unless the host's swap is known to be nearly full. */
export function describeFullSwap({ total_swap: total, free_swap }: Swap): string | null {
  const free = validUsage(free_swap, total);
  if (total === null || free === null) return null;
  const used = share(total - free, total);
  return used < NEARLY_FULL ? null : `swap ${formatShare(used)} full`;
}
