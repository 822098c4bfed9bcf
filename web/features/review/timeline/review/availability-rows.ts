import { type MemberAvailability, formatDurationShare } from '~domain/summary/availability.ts';
import { formatPreciseDuration } from '~domain/text/duration.ts';
import type { AvailabilityColumn } from '#web/features/review/url/review.ts';
import { type Sort, type SortKey, sortRows } from '#web/lib/rows.ts';

/** Total time that the member was unreachable or returned unexpected responses. */
export const downtimeMs = ({ probe }: MemberAvailability): number => probe.silent + probe.wrong;

export const EMPTY_CELL = '–';

export const formatDurationCell = (ms: number): string => (ms === 0 ? EMPTY_CELL : formatPreciseDuration(ms));

/** Formats the time without data as a duration and a percentage. */
export const formatNoData = ({ probe: { unknown }, presentMs }: MemberAvailability): string =>
  unknown === 0 ? EMPTY_CELL : formatDurationShare(unknown, presentMs);

const SORT_KEYS: Readonly<Record<AvailabilityColumn, (row: MemberAvailability) => SortKey>> = {
  name: ({ member }) => member,
  answering: ({ upShare }) => upShare,
  silent: downtimeMs,
  unknown: ({ probe }) => probe.unknown,
  online: ({ onlineShare }) => onlineShare,
  offline: ({ lxd }) => lxd.offline,
  evacuated: ({ lxd }) => lxd.evacuated,
};

/** Sorts the members, omitting those that were not in the cluster during the range. */
export function availabilityRows(
  members: readonly MemberAvailability[],
  { column, descending }: Sort<AvailabilityColumn | null>,
): MemberAvailability[] {
  const present = members.filter(({ presentMs }) => presentMs > 0);
  const byName = sortRows(present, SORT_KEYS.name, false);
  // By default, sort by longest downtime, then by lowest availability.
  if (column === null)
    return sortRows(
      sortRows(byName, ({ upShare }) => upShare ?? 0, false),
      downtimeMs,
      true,
    );
  return sortRows(byName, SORT_KEYS[column], descending);
}
