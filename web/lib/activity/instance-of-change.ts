import { parseQualifiedName } from '~domain/instances/instance-name.ts';
import type { Change } from '~wire/change.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';

/** Returns the instance whose problem started or ended, or null for a change of another kind. */
export function instanceOfChange({ kind, before }: Pick<Change, 'kind' | 'before'>): InstanceRef | null {
  return kind === 'instance-problem' && before !== null ? parseQualifiedName(before) : null;
}
