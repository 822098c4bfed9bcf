/** Decides which instance or volume is named beside the usage of a member or a pool. Every view asks here. */

import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { isUnshared } from './sizes.ts';

/** `growth` is omitted if the earlier usage is unknown. */
export type Use = { amount: number; growth?: number | undefined };

/** A change by less than this share of the whole is the usual variation. */
export const NOTABLE_SHARE = 0.02;
/** So is this many bytes, however small the whole is. */
const MIN_GROWTH_BYTES = 16 * 2 ** 20;
/** If the whole grew by more than this share without its largest user, the cause lies elsewhere. */
const MAX_UNEXPLAINED_SHARE = 0.05;
/** Sizes can be newer than the figure of their pool, and then exceed its growth by up to this factor. */
const MAX_LEAD = 1.25;
/** A shorter period is more precise, so it is used if it has this share of the growth. */
const RECENT_SHARE = 0.8;

export const highest = <T>(items: readonly T[], valueOf: (item: T) => number): T | undefined =>
  items.reduce<T | undefined>(
    (best, item) => (best === undefined || valueOf(item) > valueOf(best) ? item : best),
    undefined,
  );

/**
 * Returns the user that explains more than half of the growth, and the one that holds more than half of the whole
 * unless the growth points elsewhere. `whole` defaults to their sum. They can exceed it, as when one has freed what
 * another took.
 */
export function topUsers<T extends Use>(
  users: readonly T[],
  whole?: Use,
): Record<'grown' | 'largest', T | undefined> {
  const sumOf = (valueOf: (user: T) => number): number => users.reduce((sum, each) => sum + valueOf(each), 0);
  const total = Math.max(
    sumOf(({ amount }) => amount),
    whole?.amount ?? 0,
  );
  const totalGrowth = Math.max(
    sumOf(({ growth = 0 }) => Math.max(0, growth)),
    whole?.growth ?? 0,
  );
  const isNotable = (whole?.growth ?? totalGrowth) >= Math.max(MIN_GROWTH_BYTES, NOTABLE_SHARE * total);
  const grown = isNotable ? users.find(({ growth = 0 }) => growth > totalGrowth / 2) : undefined;
  const largest = users.find(({ amount }) => amount > total / 2);
  const unexplained = totalGrowth - Math.max(0, largest?.growth ?? 0);
  const pointsElsewhere =
    grown === undefined ? unexplained > MAX_UNEXPLAINED_SHARE * total : grown !== largest;
  return { grown, largest: pointsElsewhere ? undefined : largest };
}

/** Two figures can be compared only if they have the same `measure`. See `InstanceUsage.sizeMeasure`. */
export type Figure = { amount: number; atMs: number; measure?: number | undefined };

export const growthBetween = (first: Figure | undefined, last: Figure): number | undefined =>
  first !== undefined && (first.measure ?? 0) === (last.measure ?? 0)
    ? last.amount - first.amount
    : undefined;

/** An instance, or a volume as `volumeRefOf` names it. `first` is omitted if it is unknown. */
export type Holder = InstanceRef & {
  member: string;
  first?: Figure | undefined;
  /** The amounts that were read between the two, oldest first. */
  between?: readonly number[] | undefined;
  last: Figure;
};

/** The usage of a member or a pool where its rise in a period began and at the end, and what held it. */
export type Rise = { first: number; last: number; holders: readonly Holder[] };

/** `growth` is set if the holder is named for it. */
export type TopHolder = Holder & { growth?: number };

const isOnBtrfs = ({ last }: Holder): boolean => isUnshared({ sizeMeasure: last.measure ?? 0 });

/**
 * On btrfs, a size leaps without a write when a copy or an image stops sharing its data, and no event has to show that.
 * Returns the growth that one such leap cannot explain. It cannot exceed `sharedBytes`.
 */
function writtenGrowthOf(holder: Holder, sharedBytes: number): number | undefined {
  const { first, between = [], last } = holder;
  const growth = growthBetween(first, last);
  if (first === undefined || growth === undefined || growth <= 0 || !isOnBtrfs(holder)) return growth;
  const amounts = [first.amount, ...between, last.amount];
  const leap = Math.max(...amounts.map((amount, index) => amount - (amounts[index - 1] ?? amount)));
  return growth - Math.min(growth, leap, sharedBytes);
}

/** `rises` are those of ever longer periods that end at the same time. */
export function topHolder(rises: readonly Rise[]): TopHolder | undefined {
  const most = Math.max(...rises.map(({ first, last }) => last - first));
  const rise = rises.find(({ first, last }) => last - first >= RECENT_SHARE * most) ?? rises[0];
  if (rise === undefined) return undefined;
  const whole = { amount: rise.last, growth: rise.last - rise.first };
  // Data that is no longer shared adds to a size, but not to the pool.
  const netGrowth = rise.holders
    .filter(isOnBtrfs)
    .reduce((sum, { first, last }) => sum + (growthBetween(first, last) ?? 0), 0);
  if (netGrowth > MAX_LEAD * Math.max(0, whole.growth) + MIN_GROWTH_BYTES) return undefined;
  const sharedBytes = Math.max(
    0,
    rise.holders.reduce((rest, { first }) => rest - (first?.amount ?? 0), rise.first),
  );
  const users = rise.holders.map((holder) => ({
    holder,
    amount: holder.last.amount,
    growth: writtenGrowthOf(holder, sharedBytes),
  }));
  // Against a pool that has grown by less than the sizes, the second of two leaps would be more than half.
  const { grown, largest } = topUsers(users, { ...whole, growth: Math.max(whole.growth, netGrowth) });
  const growth = grown && growthBetween(grown.holder.first, grown.holder.last);
  return grown && growth !== undefined ? { ...grown.holder, growth } : largest?.holder;
}
