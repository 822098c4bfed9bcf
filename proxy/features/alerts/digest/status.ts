/** Describes the open problems and notices of a cluster for one channel. */

import { countOf } from '#core/domain/instances/instance-lists.ts';
import { clauseOf, predicateOf } from '#core/domain/problems/describe.ts';
import type { Detected } from '#core/domain/problems/finding.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { limitProblem, limitSituation } from '#core/domain/problems/project-view.ts';
import { openProblems, reasonGroups } from '#core/domain/problems/reasons.ts';
import type { Situation } from '#core/domain/problems/situation.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import type { Level } from '#core/wire/verdict.ts';
import { affects } from '../model/routing.ts';
import { severityOf } from '../model/tracked-problem.ts';

export type StatusLine = { level: Level | 'notice'; text: string };

function problemsOfProjects(situation: Situation, projects: readonly string[]): Detected[] {
  const problems = openProblems(situation).map((each) => ({ ...each, severity: severityOf(each) }));
  return problems
    .filter((each) => each.level === 'unknown' || affects(each, projects, { problems, situation }))
    .map((each) => limitProblem(each, projects));
}

/**
 * Returns at least one line. `ok` appears only if the cluster's own verdict is OK. `listed` has the keys of the notices
 * that another section shows.
 */
export function statusLinesOf(
  situation: Situation,
  projects: readonly string[] | null,
  listed: readonly string[] = [],
): StatusLine[] {
  const problems = projects === null ? openProblems(situation) : problemsOfProjects(situation, projects);
  const groups = reasonGroups(problems, projects === null ? situation : limitSituation(situation, projects));
  const lines = groups
    .filter(({ first }) => first.level !== 'notice' || !listed.includes(first.key))
    .map(({ reason: { level, text } }): StatusLine => ({ level, text }));
  // During a member's outage, the verdict leaves its instances to the page.
  const workloads = problems
    .filter(
      (each) => each.code === 'workload-down' && each.state === 'present' && countOf(each, 'pending') > 0,
    )
    .filter((each) => groups.every(({ first }) => first.key !== each.key))
    .map((each): StatusLine => ({
      level: each.level,
      text: `${clauseOf([each], predicateOf(each, 'present'))}.`,
    }));
  const all = [...lines, ...workloads];
  if (all.some(({ level }) => level !== 'notice')) return all;
  const { level, sentence } = assess(situation.snapshot, situation.nowMs, situation.formatTime);
  if (level !== 'ok' && projects !== null)
    return [{ level, text: `No open problem is known to affect ${nameList(projects)}.` }, ...all];
  // During maintenance, a notice is the headline.
  return all.some(({ text }) => sentence.startsWith(text)) ? all : [{ level, text: sentence }, ...all];
}
