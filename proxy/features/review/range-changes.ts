/** Chooses the entries that a Markdown report lists beside the changes of state. */

import type { Entry, EntryGroup } from '#core/domain/activity/entries/entry.ts';
import { describesState } from '#core/domain/activity/state-changes.ts';
import { MIGRATED } from '#core/domain/instances/instance-events.ts';
import { ACTIVITY_KINDS } from '#core/wire/activity-kinds.ts';
import { type ChangeLine, describeLine, groupAlike } from './lead-up/change-line.ts';

/** `omitted` counts the less important rows that had no room. */
export type RangeChanges = { lines: ChangeLine[]; omitted: number };

const MAX_LINES = 2000;

/** The report of an incident names no bystander's edit. */
const isAlwaysListed = ({ kind, action, subject, isOperatorAction }: Entry): boolean =>
  kind === 'failed' ||
  kind === 'host' ||
  action === MIGRATED ||
  subject?.noun === 'member' ||
  isOperatorAction === true;

/** The summary counts the others. */
const isListedForRange = ({ kind, outcome }: Entry): boolean =>
  kind === 'start-stop' ? outcome !== undefined : kind !== 'other';

/** `ofIncident` has the edits of an incident's subjects, and is undefined for a range. */
export function chooseRangeChanges(
  entries: readonly Entry[],
  ofIncident?: readonly ChangeLine[],
): RangeChanges {
  const stated = new Set(ofIncident?.flatMap(({ group }) => group.map(({ id }) => id)));
  const isListed = (entry: Entry): boolean =>
    !stated.has(entry.id) &&
    !describesState(entry.action) &&
    (isAlwaysListed(entry) || (ofIncident === undefined && isListedForRange(entry)));
  const { separate = [], alike = [] } = Object.groupBy(entries.filter(isListed), (each) =>
    isAlwaysListed(each) ? 'separate' : 'alike',
  );
  // The changes of state beside them need each time of work on a host.
  const groups = [...separate.map((each): EntryGroup => [each]), ...groupAlike(alike)].toSorted(
    (a, b) => ACTIVITY_KINDS.indexOf(a[0].kind) - ACTIVITY_KINDS.indexOf(b[0].kind),
  );
  const lines = groups.slice(0, MAX_LINES).map((group) => describeLine(group, { namesAll: true }));
  return { lines: [...lines, ...(ofIncident ?? [])], omitted: groups.length - lines.length };
}
