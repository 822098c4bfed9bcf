/**
 * Counts the successful operations that a server keeps repeating by itself, so that they fill neither the list nor the
 * history. Known housekeeping is not even counted.
 */

import { isFinal, maintenanceOf } from '#core/domain/activity/operation.ts';
import { hasSucceeded } from '#core/domain/instances/instance-requests.ts';
import { STALLED_AFTER_MS } from '#core/domain/problems/kinds/operation-stuck.ts';
import { DAY_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Operation } from '#core/wire/operation.ts';

const BRIEF_MS = 10 * SECOND_MS;
/** How many equal operations of a member are kept one by one. It covers a task that runs every hour. */
const KEPT_PER_DAY = 30;
/** LXD 6.10 runs it on each member every minute. */
const HOUSEKEEPING = 'Synchronizing operations';

/** The equal operations within a day of the first one. */
type Series = {
  startedAtMs: number;
  kept: number;
  /** The latest of those that were not kept, with their number. */
  counted?: Operation & Required<Pick<Operation, 'repeats'>>;
};

/** `namesRequestors` is whether the server has the API extension `operation_requestor`. */
type Circumstances = { namesRequestors: boolean; nowMs: number };

export type RepeatedOperations = {
  /** Takes each finished operation once. Returns true if it must not be listed. */
  count(operation: Operation, circumstances: Circumstances & { wasListed: boolean }): boolean;
  /** Whether a running operation has only just begun, and will not be listed if it succeeds. */
  isRoutine(operation: Operation, circumstances: Circumstances): boolean;
  /** Whether an operation has left the list because it was counted. True only once. */
  takeWithdrawal(id: string): boolean;
  /** Ends the series that are a day old at `nowMs`, and returns one operation for what each has counted. */
  takeCounts(nowMs: number): Operation[];
};

function durationMs(operation: Operation, nowMs: number): number {
  const endMs = isFinal(operation) ? (operation.updatedAtMs ?? nowMs) : nowMs;
  return endMs - (operation.createdAtMs ?? endMs);
}

const isHousekeeping = (operation: Operation, nowMs: number): boolean =>
  operation.description === HOUSEKEEPING && durationMs(operation, nowMs) < BRIEF_MS;

/** Returns the key of the operation's series, or null if each such operation is kept. */
function seriesKey(operation: Operation, { namesRequestors, nowMs }: Circumstances): string | null {
  const { description, location, project, subjects, requestor } = operation;
  const tookMs = durationMs(operation, nowMs);
  if (requestor !== null || maintenanceOf(operation) !== null || tookMs >= STALLED_AFTER_MS) return null;
  const isServerWide = project === undefined && subjects.length === 0;
  // Without requestors, only the lack of a project and a subject suggests that no user asked for it.
  if (!namesRequestors && !isServerWide) return null;
  return JSON.stringify([description, location, project, subjects, tookMs < BRIEF_MS]);
}

export function createRepeatedOperations(): RepeatedOperations {
  /** Oldest first. */
  const allSeries = new Map<string, Series>();
  const withdrawn = new Set<string>();
  return {
    count(operation, circumstances) {
      const { nowMs, wasListed } = circumstances;
      const key = hasSucceeded(operation) ? seriesKey(operation, circumstances) : null;
      if (key === null) return false;
      if (!wasListed && isHousekeeping(operation, nowMs)) return true;
      const series = allSeries.getOrInsert(key, { startedAtMs: nowMs, kept: 0 });
      if (series.kept < KEPT_PER_DAY) {
        series.kept += 1;
        return false;
      }
      const repeats = series.counted?.repeats;
      series.counted = {
        ...operation,
        repeats: {
          count: (repeats?.count ?? 0) + 1,
          sinceMs: repeats?.sinceMs ?? operation.createdAtMs ?? nowMs,
        },
      };
      if (wasListed) withdrawn.add(operation.id);
      return true;
    },
    isRoutine(operation, circumstances) {
      if (isFinal(operation) || durationMs(operation, circumstances.nowMs) >= BRIEF_MS) return false;
      const key = seriesKey(operation, circumstances);
      if (key === null) return false;
      return isHousekeeping(operation, circumstances.nowMs) || allSeries.get(key)?.kept === KEPT_PER_DAY;
    },
    takeWithdrawal: (id) => withdrawn.delete(id),
    takeCounts(nowMs) {
      const counts: Operation[] = [];
      for (const [key, { startedAtMs, counted }] of allSeries) {
        // The clock can be set back.
        if (Math.abs(nowMs - startedAtMs) < DAY_MS) break;
        allSeries.delete(key);
        if (counted) counts.push(counted);
      }
      return counts;
    },
  };
}
