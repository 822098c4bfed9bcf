import type { Change } from '~wire/change.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';

/** Returns the instance whose problem started or ended, or null for a change of another kind. */
export function instanceOfChange({ kind, before }: Pick<Change, 'kind' | 'before'>): InstanceRef | null {
  if (kind !== 'instance-problem' || before === null) return null;
  // The change omits the default project.
  const slash = before.lastIndexOf('/');
  return { project: slash === -1 ? 'default' : before.slice(0, slash), name: before.slice(slash + 1) };
}
