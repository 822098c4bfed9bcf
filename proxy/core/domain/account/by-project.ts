/** Words a list of instances that is too long to name, so that it does not show only the first project. */

import type { InstanceGroup, ProjectCount } from '#core/wire/account.ts';
import { totalOf } from '../instances/instance-lists.ts';
import { instanceCount, nameList } from '../problems/phrases.ts';
import { isListedByProject, projectsOf, tally } from './instance-groups.ts';

/** Channels limit the size of a message, so the smaller projects share one count. */
const MAX_PROJECTS = 10;

/** Returns a phrase such as `30 instances (18 in shop and 12 in lab)`, or null if the names say more. */
export const countsByProject = (groups: readonly InstanceGroup[]): string | null =>
  describeProjectCounts(tally(groups).total, projectsOf(groups));

/** Like `countsByProject`. `projects` are sorted largest first. */
export function describeProjectCounts(
  total: number,
  projects: readonly ProjectCount[],
  max = MAX_PROJECTS,
): string | null {
  if (!isListedByProject({ total, projects })) return null;
  // The name of one more project is no longer than its count.
  const shown = projects.length > max + 1 ? projects.slice(0, max) : projects;
  const smaller = projects.slice(shown.length);
  const unknown = total - totalOf(projects);
  const counts = [
    ...shown.map(({ project, count }) => `${count} in ${project}`),
    ...(smaller.length === 0 ? [] : [`${totalOf(smaller)} in ${smaller.length} other projects`]),
    ...(unknown > 0 ? [`${unknown} more`] : []),
  ];
  return `${instanceCount(total)} (${nameList(counts, { max: Infinity })})`;
}
