import { type MemberAvailability, formatPart } from '~domain/availability.ts';
import { formatMeasured } from '~domain/duration.ts';
import { type Sort, type SortKey, sortRows } from '../../../lib/rows.ts';
import type { AvailabilityColumn } from '../../../url/review.ts';

/** Total time that the member was unreachable or returned unexpected responses. */
export const missedMs = ({ ours }: MemberAvailability): number => ours.silent + ours.wrong;

export const NONE = '–';

export const lasting = (ms: number): string => (ms === 0 ? NONE : formatMeasured(ms));

/** Formats the time without data as a duration and a percentage. */
export const unknownWords = ({ ours: { unknown }, presentMs }: MemberAvailability): string =>
  unknown === 0 ? NONE : formatPart(unknown, presentMs);

const KEYS: Readonly<Record<AvailabilityColumn, (row: MemberAvailability) => SortKey>> = {
  name: ({ member }) => member,
  answering: ({ upShare }) => upShare,
  silent: missedMs,
  unknown: ({ ours }) => ours.unknown,
  online: ({ onlineShare }) => onlineShare,
  offline: ({ lxd }) => lxd.offline,
  evacuated: ({ lxd }) => lxd.evacuated,
};

/** Sorts the members, omitting those that were not in the cluster during the range. */
export function availabilityRows(
  members: readonly MemberAvailability[],
  { column, descending }: Sort<AvailabilityColumn | null>,
): MemberAvailability[] {
  const there = members.filter(({ presentMs }) => presentMs > 0);
  const byName = sortRows(there, KEYS.name, false);
  // By default, sort by longest downtime, then by lowest availability.
  if (column === null)
    return sortRows(
      sortRows(byName, ({ upShare }) => upShare ?? 0, false),
      missedMs,
      true,
    );
  return sortRows(byName, KEYS[column], descending);
}
