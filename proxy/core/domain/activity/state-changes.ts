/** Divides the work between entries and the views of a cluster's state, for lists that show both. */

import type { ChangeKind, RecordedChange } from '#core/wire/change.ts';

/** These say what state something is in, and not what was done. */
const STATE_KINDS: ReadonlySet<string> = new Set<ChangeKind>([
  'status',
  'message',
  'answering',
  'leader',
  'part',
  'verdict',
  'pool',
  'network',
  'instance-problem',
]);

export const entryIdOfChange = ({ id }: Pick<RecordedChange, 'id'>): string => `c${id}`;

/** Whether an entry's action is a state, an incident, a warning or a data gap. */
export const describesState = (action: string): boolean =>
  STATE_KINDS.has(action) || /^(?:verdict-.*|incident|data-gap|warning-began|warning-ended)$/.test(action);

/** Returns the changes that none of the entries stands for. Those of roles are routine unless somebody made them. */
export function selectStateChanges(
  changes: readonly RecordedChange[],
  entryIds: ReadonlySet<string>,
): RecordedChange[] {
  return changes.filter(
    (each) => STATE_KINDS.has(each.kind) || (each.kind === 'roles' && !entryIds.has(entryIdOfChange(each))),
  );
}
