/** Finds the names in the configuration that match nothing, as after a rename. They fail silently otherwise. */

import type { InstanceRef } from '../wire/instance-problem.ts';
import { type WatchRules, matchesPattern } from './instances/instance-watch.ts';

/** A list is null if it could not be read. */
export type ClusterNames = {
  key: string;
  members: readonly string[] | null;
  instances: readonly InstanceRef[] | null;
};

type Filters = Record<'clusters' | 'members' | 'projects', readonly string[] | null> & { name: string };

/** Returns a clause for each name that is in none of the channel's clusters. A list that is unknown may have it. */
export function unmatchedFilters(channel: Filters, all: readonly ClusterNames[]): string[] {
  const clusters = all.filter(({ key }) => channel.clusters?.includes(key) ?? true);
  const members = (channel.members ?? []).filter((name) =>
    clusters.every((cluster) => cluster.members?.includes(name) === false),
  );
  const projects = (channel.projects ?? []).filter((name) =>
    clusters.every(({ instances }) => instances?.some(({ project }) => project === name) === false),
  );
  return [
    ...members.map((name) => `channel "${channel.name}" filters for member "${name}", which does not exist`),
    ...projects.map(
      (name) => `channel "${channel.name}" filters for project "${name}", which has no instances`,
    ),
  ];
}

const hasWildcard = (text: string): boolean => /[*?]/.test(text);

/** A wildcard is meant for instances that come and go, so only the literal parts of a pattern have to exist. */
export function unmatchedPatterns(rules: WatchRules | undefined, { instances }: ClusterNames): string[] {
  if (rules === undefined || instances === null) return [];
  return (['include', 'exclude'] as const).flatMap((option) =>
    rules[option].flatMap((pattern) => {
      const [project = '', name = ''] = pattern.split('/');
      if (hasWildcard(project) && hasWildcard(name)) return [];
      const literal = hasWildcard(name) ? `${project}/*` : pattern;
      return instances.some((instance) => matchesPattern(literal, instance))
        ? []
        : `watch.${option} lists "${pattern}", which matches no instance`;
    }),
  );
}
