/** The lists of instances in the parameters of a problem. A list is capped, so it also has a count. */

import type { InstanceRef } from '../../wire/instance-problem.ts';
import type { ProblemRecord } from '../../wire/problem.ts';
import { parseQualifiedName } from './instance-name.ts';

type Params = ProblemRecord['params'];

/** Applies to each project, so that a large project does not hide the instances of the others. */
const MAX_LISTED_NAMES = 20;

const projectOf = (name: string): string => parseQualifiedName(name).project;
const omittedKey = (list: string, project: string): string => `${list}Omitted/${project}`;

/** Takes qualified names. */
export function listParams(list: string, names: readonly string[]): Params {
  const projects = [...Map.groupBy(names.toSorted(), projectOf)];
  const capped = projects.filter(([, own]) => own.length > MAX_LISTED_NAMES);
  return {
    [list]: projects.flatMap(([, own]) => own.slice(0, MAX_LISTED_NAMES)),
    [`${list}Count`]: names.length,
    ...Object.fromEntries(
      capped.map(([project, own]) => [omittedKey(list, project), own.length - MAX_LISTED_NAMES]),
    ),
  };
}

/** Returns what `listParams` has recorded for the list. */
export const recordedListParams = (problem: { params: Params } | undefined, list: string): Params =>
  Object.fromEntries(Object.entries(problem?.params ?? {}).filter(([key]) => key.startsWith(list)));

export function namesIn({ params }: { params: Params }, list: string): string[] {
  const names = params[list];
  return Array.isArray(names) ? names : [];
}

export const countOf = ({ params }: { params: Params }, list: string): number =>
  Number(params[`${list}Count`] ?? 0);

/** `projects` limits the result, unless it is null. */
export function instancesIn(
  problem: { params: Params },
  list: string,
  projects: readonly string[] | null = null,
): { instances: InstanceRef[]; count: number } {
  const all = namesIn(problem, list).map(parseQualifiedName);
  if (projects === null) return { instances: all, count: Math.max(all.length, countOf(problem, list)) };
  const instances = all.filter(({ project }) => projects.includes(project));
  const omitted = projects.reduce(
    (sum, each) => sum + Number(problem.params[omittedKey(list, each)] ?? 0),
    0,
  );
  return { instances, count: instances.length + omitted };
}
