/** Describes the open problems and notices of a cluster for one channel. */

import { countOf, instancesIn, listParams } from '#core/domain/instances/instance-lists.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { clauseOf, predicateOf } from '#core/domain/problems/describe.ts';
import type { Detected } from '#core/domain/problems/finding.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { openProblems, reasonGroups } from '#core/domain/problems/reasons.ts';
import type { Situation } from '#core/domain/problems/situation.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import type { Level } from '#core/wire/verdict.ts';
import { affects } from '../model/routing.ts';
import { severityOf } from '../model/tracked-problem.ts';

export type StatusLine = { level: Level | 'notice'; text: string };

/** The lists of instances that the sentence about a member's workload names. */
const NAMED_LISTS = ['pending', 'healed'];

function problemsOfProjects(situation: Situation, projects: readonly string[]): Detected[] {
  const problems = openProblems(situation).map((each) => ({ ...each, severity: severityOf(each) }));
  return problems
    .filter((each) => each.level === 'unknown' || affects(each, projects, { problems, situation }))
    .map((each) => {
      const lists = NAMED_LISTS.filter((list) => countOf(each, list) > 0).map((list) => {
        const { instances, count } = instancesIn(each, list, projects);
        return { ...listParams(list, instances.map(qualifiedName)), [`${list}Count`]: count };
      });
      return { ...each, params: Object.assign({}, each.params, ...lists) };
    });
}

const briefly = (first: Detected, problems: readonly Detected[]): string =>
  `${clauseOf(problems, predicateOf(first, 'present'))}.`;

/** Returns at least one line. `ok` appears only if the cluster's own verdict is OK. */
export function statusLinesOf(situation: Situation, projects: readonly string[] | null): StatusLine[] {
  const problems = projects === null ? openProblems(situation) : problemsOfProjects(situation, projects);
  const groups = reasonGroups(problems, situation);
  const lines = groups.map(({ first, problems: alike, reason: { level, text } }): StatusLine => {
    // The full sentence about a pool or a network names the instances of every project.
    const isShared = projects !== null && ['pool', 'network'].includes(first.subject.kind);
    return { level, text: isShared && !first.awaitsEvidence ? briefly(first, alike) : text };
  });
  // During a member's outage, the verdict leaves its instances to the page.
  const workloads = problems
    .filter(
      (each) => each.code === 'workload-down' && each.state === 'present' && countOf(each, 'pending') > 0,
    )
    .filter((each) => groups.every(({ first }) => first.key !== each.key))
    .map((each): StatusLine => ({ level: each.level, text: briefly(each, [each]) }));
  const all = [...lines, ...workloads];
  if (all.some(({ level }) => level !== 'notice')) return all;
  const { level, sentence } = assess(situation.snapshot, situation.nowMs, situation.formatTime);
  if (level !== 'ok' && projects !== null)
    return [{ level, text: `No open problem is known to affect ${nameList(projects)}.` }, ...all];
  // During maintenance, a notice is the headline.
  return all.some(({ text }) => sentence.startsWith(text)) ? all : [{ level, text: sentence }, ...all];
}
