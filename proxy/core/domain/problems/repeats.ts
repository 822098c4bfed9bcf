/** One outage can have two records: what the probes saw, and what the uptimes revealed afterward. */

import type { ProblemRecord } from '../../wire/problem.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { indexByKey } from './interval.ts';
import {
  DATABASE_KEY,
  UNREACHABLE_KEY,
  endOf,
  isMemberOutage,
  isRetrospective,
  memberDownKey,
} from './record.ts';

/** Every member is checked after failed probes, and the cluster can report an outage after its end. */
const isAftermath = (record: ProblemRecord): boolean =>
  isMemberOutage(record) && (record.code === 'checking-resources' || endOf(record) <= record.since.atMs);

/** Keeps the record of each outage that knows more about its start. `records` must be in their most serious phase. */
export function withoutRepeats(records: readonly ProblemRecord[]): ProblemRecord[] {
  const all = records.filter((each) => !isAftermath(each));
  const recordsOf = indexByKey(all);
  const replaced = new Map<ProblemRecord, ProblemRecord[]>();
  for (const past of all.filter(isRetrospective)) {
    const { causedBy, ...uncaused } = past;
    const { member } = past.subject;
    const keys =
      member === null ? [UNREACHABLE_KEY, DATABASE_KEY, 'cluster/electing'] : [memberDownKey(member)];
    const seen = keys.flatMap((key) => recordsOf(key, past));
    const cause = seen.find(({ key }) => key === causedBy);
    if (cause && (cause.since.witnessed || cause.since.atMs <= past.since.atMs)) {
      replaced.set(past, []);
      continue;
    }
    // A fault that precedes the reboot, or long outlasts it, is more than its last seconds.
    const tails = seen.filter(
      (each) => each.since.atMs >= past.since.atMs && endOf(each) <= endOf(past) + GRACE_MS.start,
    );
    for (const tail of tails) replaced.set(tail, []);
    if (cause && tails.includes(cause)) replaced.set(past, [uncaused]);
  }
  return all.flatMap((each) => replaced.get(each) ?? each);
}
