import type { MemberMetrics } from '#core/wire/member-metrics.ts';

/**
 * Servers have reported impossible usage, such as 18446744073709547520 of 64 GB (unsigned underflow) and 1.3
 * TB of 1 TB. Callers treat such values as unknown. A driver that does not report capacity has a total of 0,
 * so only a usage of 0 is valid.
 */
export const isValidUsage = ({ used, total }: { used: number; total: number }): boolean =>
  used >= 0 && used <= total;

/**
 * Returns the used or free amount, or null if it is impossible. A total of 0 or null means unknown, and skips
 * the check.
 */
export const validUsage = (used: number | null, total: number | null): number | null =>
  used !== null && (!total || isValidUsage({ used, total })) ? used : null;

/** Returns 0 if the total is 0. */
export const share = (used: number, total: number): number => (total > 0 ? used / total : 0);

/** Rounds like the UI, but is 100 only if the resource is completely full. */
export const percentOf = (used: number): number => (used < 1 ? Math.min(99, Math.round(used * 100)) : 100);

/**
 * Returns the fraction of memory in use, excluding the page cache. Returns null until `/1.0/resources` has
 * been read, because free memory alone is misleading.
 */
export const memoryShare = ({ memory }: MemberMetrics): number | null =>
  memory === null || memory.usedBytes === null ? null : share(memory.usedBytes, memory.totalBytes);

/** The one-minute load average per logical CPU, or null if either is unknown. */
export const loadPerThread = ({ load, cpuThreads }: MemberMetrics): number | null =>
  load === null || cpuThreads === null || cpuThreads === 0 ? null : load[0] / cpuThreads;
