/** Lets an open problem end although a crash has lost its record. */

import { KINDS } from '#core/domain/problems/registry.ts';
import type { Situation } from '#core/domain/problems/situation.ts';
import type { TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { type RecordsByKey, hasKind } from './tracked-problem.ts';

/** Stands in for a record that was never stored. The kind decides whether the problem is over. */
function substituteRecord(problem: TrackedProblem, situation: Situation): ProblemRecord {
  const { key, subject, params, severity: level, presentSinceMs, witnessed, firstSeenMs: seenAtMs } = problem;
  const code = hasKind(problem) ? problem.code : 'list-failing';
  const since = { atMs: presentSinceMs, witnessed };
  const record: ProblemRecord = {
    key,
    subject,
    code,
    params,
    level,
    members: [],
    since,
    seenAtMs,
    state: 'unobserved',
  };
  if (situation.snapshot.parts.members.status === 'pending') return record;
  const recovery = KINDS[code].recovery(record, situation);
  if (typeof recovery === 'string') return { ...record, state: recovery };
  const { at, outcome } = recovery;
  const afterMs = Math.max(seenAtMs, presentSinceMs);
  const time = at?.witnessed && at.atMs > afterMs ? { atMs: at.atMs } : { atMs: situation.nowMs, afterMs };
  return { ...record, end: { ...time, outcome } };
}

/** Returns the snapshot's records, and a substitute for each open problem that lacks one. */
export function recordsFor(problems: readonly TrackedProblem[], situation: Situation): RecordsByKey {
  const records = new Map(situation.snapshot.problems?.map((record) => [record.key, record]));
  for (const problem of problems) {
    // After a crash, the history can end with an earlier occurrence.
    const record = records.get(problem.key);
    const isMissing = record === undefined || (record.end?.atMs ?? Infinity) < problem.presentSinceMs;
    if (!isMissing || !problem.isOpen) continue;
    if (problem.status === 'clear') records.delete(problem.key);
    else records.set(problem.key, substituteRecord(problem, situation));
  }
  return records;
}
