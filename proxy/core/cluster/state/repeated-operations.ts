/**
 * Counts the successful operations that a server keeps repeating by itself, so that they fill neither the list nor the
 * history. LXD 6.10 runs one on each member every minute. No description is known here, so new ones are covered too.
 */

import { isFinal, maintenanceOf } from '#core/domain/activity/operation.ts';
import { hasSucceeded } from '#core/domain/instances/instance-requests.ts';
import { STALLED_AFTER_MS } from '#core/domain/problems/kinds/operation-stuck.ts';
import { DAY_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Operation } from '#core/wire/operation.ts';

const BRIEF_MS = 10 * SECOND_MS;
/** How many equal operations a day are kept one by one, unless they are certainly housekeeping. */
const KEPT_IN_DOUBT = 50;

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
  /** Takes each finished operation once. Returns true if it was counted, so that it must not be listed. */
  count(operation: Operation, circumstances: Circumstances & { wasListed: boolean }): boolean;
  /** Whether a running operation has only just begun, and will be counted if it succeeds. */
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

/** Returns the operation's series and how many of it are kept, or null if each one is. */
function classify(
  operation: Operation,
  { namesRequestors, nowMs }: Circumstances,
): { key: string; limit: number } | null {
  const { description, project, subjects, requestor } = operation;
  const tookMs = durationMs(operation, nowMs);
  if (requestor !== null || maintenanceOf(operation) !== null || tookMs >= STALLED_AFTER_MS) return null;
  const isServerWide = project === undefined && subjects.length === 0;
  // Without requestors, only the lack of a project and a subject suggests that no user asked for it.
  if (!namesRequestors && !isServerWide) return null;
  const isBrief = tookMs < BRIEF_MS;
  return {
    key: JSON.stringify([description, project, subjects, isBrief]),
    limit: namesRequestors && isServerWide && isBrief ? 1 : KEPT_IN_DOUBT,
  };
}

export function createRepeatedOperations(): RepeatedOperations {
  /** Oldest first. */
  const allSeries = new Map<string, Series>();
  const withdrawn = new Set<string>();
  return {
    count(operation, circumstances) {
      const { nowMs, wasListed } = circumstances;
      const kind = hasSucceeded(operation) ? classify(operation, circumstances) : null;
      if (kind === null) return false;
      const series = allSeries.get(kind.key) ?? { startedAtMs: nowMs, kept: 0 };
      allSeries.set(kind.key, series);
      if (series.kept < kind.limit) {
        series.kept += 1;
        return false;
      }
      const { location, repeats } = series.counted ?? operation;
      series.counted = {
        ...operation,
        location: location === operation.location ? location : '',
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
      const kind = classify(operation, circumstances);
      return kind !== null && (allSeries.get(kind.key)?.kept ?? 0) >= kind.limit;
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
