/** Selects the entries of one instance. */

import { PROFILE_EDIT_MS, PROFILE_UPDATED } from '#core/domain/edits/edit-events.ts';
import { parseQualifiedName, qualifiedName } from '#core/domain/instances/instance-name.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Entry } from './entry.ts';

/**
 * Follows the instance back through its renames. A difference from a profile has no author, so the edits of its
 * profiles at that time are listed beside it. `entries` are sorted oldest first, and `name` is qualified.
 */
export function selectInstance(
  entries: readonly Entry[],
  name: string,
  instances: readonly Instance[],
): Entry[] {
  const own = new Set<Entry>();
  let current = name;
  for (const entry of entries.toReversed()) {
    if (entry.instances.includes(current) || entry.formerly === current) own.add(entry);
    if (entry.formerly !== undefined && entry.instances.includes(current)) current = entry.formerly;
  }
  const { project } = parseQualifiedName(name);
  const profiles = instances.find((each) => qualifiedName(each) === name)?.profiles ?? [];
  // A project without its own profiles uses those of `default`.
  const names = profiles.flatMap((profile) => [profile, qualifiedName({ project, name: profile })]);
  const inherited = [...own].filter(({ edit }) => edit?.inherited);
  const isOfProfile = ({ action, subject, atMs }: Entry): boolean =>
    action === PROFILE_UPDATED &&
    names.includes(subject?.name ?? '') &&
    inherited.some(
      (each) => (each.sinceMs ?? each.atMs) - PROFILE_EDIT_MS <= atMs && atMs <= each.atMs + PROFILE_EDIT_MS,
    );
  return entries.filter((entry) => own.has(entry) || isOfProfile(entry));
}
