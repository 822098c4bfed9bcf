import type { Since } from '#core/wire/since.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { ReasonCode } from '#core/wire/verdict.ts';
import { detectProblems } from '../problems/detect.ts';
import { situationOf } from '../problems/situation.ts';
import { NOW_MS } from './snapshots.ts';

/** Records the problems of a snapshot. All of them, or those with `code`, started at `since`. */
export function startedAt(snapshot: ClusterSnapshot, since: Since, code?: ReasonCode): ClusterSnapshot {
  const problems = [...detectProblems(situationOf(snapshot, NOW_MS)).values()].map((found) => ({
    ...found,
    since: code === undefined || found.code === code ? since : (found.since ?? since),
    seenAtMs: NOW_MS,
  }));
  return { ...snapshot, problems };
}
