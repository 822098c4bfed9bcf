/** Renders problems as clauses for notifications, incidents and reports. */

import type { ProblemSubject } from '#core/wire/incident.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { type Clause, leading, words } from '../text/clause.ts';
import type { Described } from './finding.ts';
import { type Predicate, type Tense, is } from './kind.ts';
import { nameList } from './phrases.ts';
import { KINDS } from './registry.ts';

const NOUNS: Readonly<Record<ProblemSubject['kind'], Predicate>> = {
  cluster: ['', ''],
  member: ['', ''],
  pool: ['storage pool ', 'storage pools '],
  network: ['network ', 'networks '],
  instance: ['instance ', 'instances '],
};

export const causeOf = (problem: Described): string => KINDS[problem.code].cause?.(problem) ?? problem.code;

/** Returns a name such as `node-2`, `data on node-2` or `quorum`. */
function subjectName(problem: Described): string {
  const own = KINDS[problem.code].name?.(problem);
  const { kind, name, project = 'default', member } = problem.subject;
  if (own !== undefined || name === null) return own ?? 'the cluster';
  const place = (kind === 'pool' || kind === 'network') && member !== null ? ` on ${member}` : '';
  return qualifiedName({ name, project }) + place;
}

/** An instance can have one problem for each of its disks. */
export const countSubjects = (problems: readonly Described[]): number =>
  new Set(problems.map(subjectName)).size;

export function predicateOf(problem: Described, tense: Tense | 'recovering'): Predicate {
  const wording = KINDS[problem.code].wording[tense] ?? is('recovering');
  return typeof wording === 'function' ? wording(problem) : wording;
}

/** Returns a clause such as `instances db and web are stopped`. The subjects must be of one kind. */
export function innerClauseOf(
  problems: readonly Described[],
  predicate: Predicate,
  list: (names: readonly string[]) => string = nameList,
): Clause {
  const [first] = problems;
  if (first === undefined) return words('');
  const names = [...new Set(problems.map(subjectName))];
  const kind = KINDS[first.code];
  const form = names.length === 1 && kind.isPlural !== true ? 0 : 1;
  const noun = kind.noun ?? NOUNS[first.subject.kind][form];
  return {
    text: `${noun}${list(names)} ${predicate[form]}`,
    startsWithName:
      kind.isProperName ?? (noun === '' && first.subject.name !== null && kind.name?.(first) === undefined),
  };
}

/** Like `innerClauseOf`, at the beginning of a sentence. */
export const clauseOf = (...parts: Parameters<typeof innerClauseOf>): string =>
  leading(innerClauseOf(...parts));
