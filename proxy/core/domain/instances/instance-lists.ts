/** The lists of instances in the parameters of a problem. A list is capped, so it also has a count. */

import type { InstanceGroup, ProjectCount } from '#core/wire/account.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { parseQualifiedName } from './instance-name.ts';

type Params = ProblemRecord['params'];

/** Applies to each project, so that a large project does not hide the instances of the others. */
const MAX_LISTED_NAMES = 20;

/** The parameter with those of a workload's listed names that are watched. */
export const WATCHED = 'watched';
/** The list, without names, of a member's interrupted instances that its workload does not wait for. */
export const UNAWAITED = 'unawaited';

export const totalOf = (counts: readonly ProjectCount[]): number =>
  counts.reduce((sum, { count }) => sum + count, 0);

/** Returns one count for each project that has any instances, the largest first. */
export const sumByProject = (counts: readonly ProjectCount[]): ProjectCount[] =>
  [...Map.groupBy(counts, ({ project }) => project)]
    .map(([project, own]) => ({ project, count: totalOf(own) }))
    .filter(({ count }) => count > 0)
    .toSorted((a, b) => b.count - a.count || a.project.localeCompare(b.project, 'en', { numeric: true }));

export const oneEach = (instances: readonly { project: string }[]): ProjectCount[] =>
  instances.map(({ project }) => ({ project, count: 1 }));

const projectOf = (name: string): string => parseQualifiedName(name).project;
const omittedKey = (list: string, project: string): string => `${list}Omitted/${project}`;

/** Records only how many instances each project has. The counts of one project are added up. */
export const omittedParams = (list: string, counts: readonly ProjectCount[]): Params =>
  Object.fromEntries(sumByProject(counts).map(({ project, count }) => [omittedKey(list, project), count]));

/** Takes qualified names. Where a project has too many, those in `watched` are kept first. */
export function listParams(
  list: string,
  names: readonly string[],
  watched: ReadonlySet<string> = new Set(),
): Params {
  const projects = [...Map.groupBy(names.toSorted(), projectOf)];
  const keptOf = (own: readonly string[]): string[] =>
    own
      .toSorted((a, b) => Number(watched.has(b)) - Number(watched.has(a)))
      .slice(0, MAX_LISTED_NAMES)
      .toSorted();
  return {
    [list]: projects.flatMap(([, own]) => keptOf(own)),
    [`${list}Count`]: names.length,
    ...omittedParams(
      list,
      projects.map(([project, own]) => ({ project, count: own.length - MAX_LISTED_NAMES })),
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

/** Returns how many instances of each project the list has no names for. */
export function omittedIn({ params }: { params: Params }, list: string): ProjectCount[] {
  const prefix = omittedKey(list, '');
  return Object.entries(params).flatMap(([key, count]) =>
    key.startsWith(prefix) ? { project: key.slice(prefix.length), count: Number(count) } : [],
  );
}

/** `projects` limits the result, unless it is null. */
export function instancesIn(
  problem: { params: Params },
  list: string,
  projects: readonly string[] | null = null,
): Pick<InstanceGroup, 'instances' | 'count' | 'omitted'> {
  const isIncluded = ({ project }: { project: string }): boolean => projects?.includes(project) ?? true;
  const watched = new Set(namesIn(problem, WATCHED));
  const instances = namesIn(problem, list)
    .map((name) => ({ ...parseQualifiedName(name), ...(watched.has(name) && { watched: true as const }) }))
    .filter(isIncluded);
  const omitted = omittedIn(problem, list).filter(isIncluded);
  const count =
    projects === null
      ? Math.max(instances.length, countOf(problem, list))
      : instances.length + totalOf(omitted);
  return { instances, count, ...(omitted.length > 0 && { omitted }) };
}
