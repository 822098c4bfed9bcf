/** Checks instances against the policy of their placement group. */

import type { Instance } from '#core/wire/instance.ts';

const PATH = /^\/1\.0\/instances\/([^/?]+)(?:\?project=([^&]+))?$/;

/** `usedBy` contains the API paths from the group's `used_by` field. */
export function instancesIn(usedBy: readonly string[], all: readonly Instance[]): Instance[] {
  return usedBy.flatMap((path) => {
    const [, name, project = 'default'] = PATH.exec(path) ?? [];
    const isMatch = (each: Instance): boolean =>
      encodeURIComponent(each.name) === name && encodeURIComponent(each.project) === project;
    return all.find(isMatch) ?? [];
  });
}

/**
 * Describes the policy violation, or returns null if there is none. The `spread` policy lets instances share
 * a member if there are more instances than members.
 */
export function policyViolation(
  policy: string,
  instances: readonly Instance[],
  members: number,
): string | null {
  const byMember = Map.groupBy(instances, ({ location }) => location);
  if (policy === 'compact')
    return byMember.size > 1
      ? `The instances are on ${byMember.size} members: ${[...byMember.keys()].join(', ')}.`
      : null;
  if (policy !== 'spread') return null;
  const maxPerMember = Math.ceil(instances.length / Math.max(1, members));
  const crowded = [...byMember].filter(([, each]) => each.length > maxPerMember);
  if (crowded.length === 0) return null;
  return `${crowded.map(([member, each]) => `${each.map(({ name }) => name).join(', ')} are all on ${member}`).join('; ')}.`;
}
