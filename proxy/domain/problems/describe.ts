/** Renders problems as clauses for notifications, incidents and reports. */
import type { ProblemSubject } from '../../wire/incident.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import type { Described, Predicate, Tense } from './kind.ts';
import { nameList } from './phrases.ts';
import { KINDS } from './registry.ts';

const NOUNS: Readonly<Record<ProblemSubject['kind'], Predicate>> = {
  cluster: ['', ''],
  member: ['', ''],
  pool: ['Storage pool ', 'Storage pools '],
  network: ['Network ', 'Networks '],
  instance: ['Instance ', 'Instances '],
};

export const causeOf = (problem: Described): string => KINDS[problem.code].cause?.(problem) ?? problem.code;

/** Returns a name such as `node-2`, `data on node-2` or `Quorum`. */
function subjectName(problem: Described): string {
  const own = KINDS[problem.code].name?.(problem);
  const { kind, name, project = 'default', member } = problem.subject;
  if (own !== undefined || name === null) return own ?? 'The cluster';
  const place = (kind === 'pool' || kind === 'network') && member !== null ? ` on ${member}` : '';
  return qualifiedName({ name, project }) + place;
}

export function predicateOf(problem: Described, tense: Tense): Predicate {
  const wording = KINDS[problem.code].wording[tense];
  return typeof wording === 'function' ? wording(problem) : wording;
}

/** Returns a clause such as `Instances db and web are stopped`. The subjects must be of one kind. */
export function clauseOf(
  problems: readonly Described[],
  predicate: Predicate,
  list: (names: readonly string[]) => string = nameList,
): string {
  const names = [...new Set(problems.map(subjectName))];
  const form = names.length === 1 ? 0 : 1;
  const [first] = problems;
  const noun = first === undefined ? '' : (KINDS[first.code].noun ?? NOUNS[first.subject.kind][form]);
  return `${noun}${list(names)} ${predicate[form]}`;
}
