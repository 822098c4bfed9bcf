/** Decides which instance is named beside the usage of a member or a pool. That shows no cause. */

/** `growth` is omitted if the earlier usage is unknown. */
export type Use = { amount: number; growth?: number | undefined };

/** A smaller part of the whole, or of its growth, would point the reader at a bystander. */
const SUBSTANTIAL_SHARE = 0.2;
/** A change by less than this share of the whole is the usual variation. */
export const NOTABLE_SHARE = 0.02;
/** So is this many bytes, however small the whole is. */
const MIN_GROWTH_BYTES = 16 * 2 ** 20;

export const highest = <T>(items: readonly T[], valueOf: (item: T) => number): T | undefined =>
  items.reduce<T | undefined>(
    (best, item) => (best === undefined || valueOf(item) > valueOf(best) ? item : best),
    undefined,
  );

/** Whether the part of the whole that no user accounts for leaves room for one that is larger than `amount`. */
export const hasRoomForLarger = (amount: number, users: readonly Use[], whole?: Use): boolean =>
  whole === undefined || users.reduce((rest, each) => rest - each.amount, whole.amount) > amount;

/**
 * Returns the user that grew most and the largest one, each only if it accounts for a substantial part. `whole` is the
 * figure that they are named beside. It defaults to their sum. `hasUnmeasured` says that there are users without a figure.
 */
export function topUsers<T extends Use>(
  users: readonly T[],
  whole?: Use,
  hasUnmeasured = false,
): Record<'grown' | 'largest', T | undefined> {
  const sum = users.reduce((all, { amount }) => all + amount, 0);
  const total = Math.max(sum, whole?.amount ?? 0);
  const minGrowth = Math.max(
    MIN_GROWTH_BYTES,
    NOTABLE_SHARE * total,
    SUBSTANTIAL_SHARE * (whole?.growth ?? 0),
  );
  const [grown, largest] = [
    highest(users, ({ growth = 0 }) => growth),
    highest(users, ({ amount }) => amount),
  ];
  const isUncertain = hasUnmeasured && hasRoomForLarger(largest?.amount ?? 0, users, whole);
  return {
    grown: (grown?.growth ?? 0) >= minGrowth ? grown : undefined,
    largest:
      !isUncertain && total > 0 && (largest?.amount ?? 0) >= SUBSTANTIAL_SHARE * total ? largest : undefined,
  };
}
