/** Removes duplicate records of an outage. Failed probes create one record, and a changed uptime creates another. */

import type { ProblemRecord } from '#core/wire/problem.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { indexByKey } from './interval.ts';
import { workloadKey } from './kinds/workload.ts';
import {
  DATABASE_KEY,
  NOTICE_PREFIX,
  UNREACHABLE_KEY,
  endOf,
  isMemberOutage,
  isRetrospective,
  memberDownKey,
} from './record.ts';

const CLUSTER_KEYS = [UNREACHABLE_KEY, DATABASE_KEY, 'cluster/electing'];

/** Every member is checked after failed probes, and the cluster can report an outage after its end. */
const isAftermath = (record: ProblemRecord): boolean =>
  isMemberOutage(record) && (record.code === 'checking-resources' || endOf(record) <= record.since.atMs);

/** Keeps the record of each outage that has the more accurate start. `records` must be in their most serious phase. */
export function withoutRepeats(records: readonly ProblemRecord[]): ProblemRecord[] {
  const starts = Map.groupBy(records, ({ key, since }) => `${key} ${since.atMs}`);
  // A fault that is watched again gets a record with the same start as its first one and its notice.
  const isResumed = ({ key, subject, since, seenAtMs, end }: ProblemRecord): boolean =>
    (end?.outcome === 'unmonitored' || (end?.outcome === 'superseded' && subject.kind === 'instance')) &&
    starts
      .get(`${key.replace(NOTICE_PREFIX, '')} ${since.atMs}`)
      ?.some((each) => each.seenAtMs > seenAtMs) === true;
  const all = records.filter((each) => !isAftermath(each) && !isResumed(each));
  const recordsOf = indexByKey(all);
  const replaced = new Map<ProblemRecord, ProblemRecord[]>();
  for (const past of all.filter(isRetrospective)) {
    const { causedBy, ...uncaused } = past;
    const { member } = past.subject;
    const [cause] = causedBy === memberDownKey(member) ? recordsOf(causedBy, past) : [];
    if (cause && (cause.since.witnessed || cause.since.atMs <= past.since.atMs)) {
      replaced.set(past, []);
      continue;
    }
    // Rollcall saw only the last seconds. A fault that begins afterward, or lasts much longer, is one of its own.
    const untilMs = endOf(past) + GRACE_MS.start;
    const keys = member === null ? CLUSTER_KEYS : [memberDownKey(member), workloadKey(member)];
    const tails = keys
      .flatMap((key) => recordsOf(key, { since: past.since, end: { atMs: untilMs, outcome: 'recovered' } }))
      .filter(({ since }) => since.atMs >= past.since.atMs && (since.atMs < endOf(past) || !since.witnessed))
      .filter((each) => endOf(each) <= untilMs);
    for (const tail of tails) replaced.set(tail, []);
    if (causedBy === memberDownKey(member) && (cause === undefined || tails.includes(cause)))
      replaced.set(past, [uncaused]);
  }
  return all.flatMap((each) => replaced.get(each) ?? each);
}
