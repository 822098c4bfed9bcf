/** Adapts snapshots from store formats 3 and 4, which have the start times in `began` but no problems. */

import { detectProblems } from './detect.ts';
import type { Described, Detected } from './finding.ts';
import type { Situation } from './situation.ts';

/** The keys of a problem in `snapshot.began`. Store format 3 has no pool names. */
export function startKeysOf({ code, subject }: Described): [current: string, ...older: string[]] {
  const member = subject.member ?? '';
  return code === 'pool-full'
    ? [`${code}:${subject.name}/${member}`, `${code}/${member}`]
    : [`${code}/${member}`];
}

export function detectUnrecorded(situation: Situation): Map<string, Detected> {
  const found = detectProblems(situation);
  for (const problem of found.values()) {
    const [since] = startKeysOf(problem).flatMap((key) => situation.snapshot.began[key] ?? []);
    if (since !== undefined) found.set(problem.key, { ...problem, since });
  }
  return found;
}
