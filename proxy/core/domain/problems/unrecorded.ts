/** Adapts snapshots from store formats 3 and 4, which have the start times in `began` but no problems. */

import type { Since } from '#core/wire/since.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { detectProblems } from './detect.ts';
import type { Described, Detected } from './finding.ts';
import { isOpenProblem } from './record.ts';
import type { Situation } from './situation.ts';

/** The keys of a problem in `began`. Store format 3 has no pool names. */
function startKeysOf({ code, subject }: Described): [current: string, ...older: string[]] {
  const member = subject.member ?? '';
  return code === 'pool-full'
    ? [`${code}:${subject.name}/${member}`, `${code}/${member}`]
    : [`${code}/${member}`];
}

export function detectUnrecorded(situation: Situation): Map<string, Detected> {
  const { began = {}, problems = [] }: ClusterSnapshot & { began?: Record<string, Since> } =
    situation.snapshot;
  const starts = new Map(problems.filter(isOpenProblem).map(({ key, since }) => [key, since]));
  const found = detectProblems(situation);
  for (const problem of found.values()) {
    const [since = starts.get(problem.key)] = startKeysOf(problem).flatMap((key) => began[key] ?? []);
    if (since !== undefined) found.set(problem.key, { ...problem, since });
  }
  return found;
}
