/** Words a group of events as one line of the lead-up. The author comes first if there is one. */

import { describeEvents, hasNoEffect, nameOf, parseAction } from '#core/domain/activity/format-event.ts';
import { actorClause, actorOf } from '#core/domain/activity/operator.ts';
import { MAX_DESCRIBED, describeDifference, describeEdit } from '#core/domain/edits/differences.ts';
import { MIGRATED, instanceOf } from '#core/domain/instances/instance-events.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import { capitalize, leading } from '#core/domain/text/clause.ts';
import type { Edit } from '#core/wire/event.ts';
import type { ChangePart } from '#core/wire/review.ts';
import type { EventGroup } from './event-groups.ts';

const OBJECTS: ReadonlyMap<string, string> = new Map([
  ['cluster-certificate-updated', 'the cluster certificate'],
  ['config-updated', 'the server configuration'],
]);

/** Returns the words before and after the name. */
function activeOf(group: EventGroup, actor: string, before: string, isOne: boolean): [string, string] | null {
  const [first] = group;
  const { action, location, movedTo } = first;
  const verb = parseAction(first)?.verb;
  if (verb === undefined) return null;
  const details = [
    action === MIGRATED && group.length === 1 && location !== null && `from ${location}`,
    action === MIGRATED && movedTo !== undefined && `to ${movedTo}`,
    isOne && group.length > 1 && `${group.length} times`,
  ];
  const predicate = `${verb} ${OBJECTS.get(action) ?? before}`.trimEnd();
  return [leading(actorClause(actor, predicate)), details.filter(Boolean).join(' ')];
}

/** Returns every stored difference, or null if `describeEdit` has them all. */
function describeInFull(edit: Edit | undefined): string | null {
  if (edit === undefined || edit.differences.length <= MAX_DESCRIBED) return null;
  const first = edit.differences.slice(0, -MAX_DESCRIBED).map(describeDifference);
  return [...first, describeEdit({ ...edit, differences: edit.differences.slice(-MAX_DESCRIBED) })].join(
    ', ',
  );
}

/** Returns the parts of a line such as `ana changed render: limits.memory 4GiB → 16GiB` or `db started`. `others` counts the further instances that got the same differences. */
export function partsOfGroup(group: EventGroup, others = 0): ChangePart[] {
  const [first] = group;
  const { before, name, after } = describeEvents(group);
  const names = [...new Set(group.map((event) => nameOf(event)))].toSorted();
  const actor = actorOf(first);
  const author = first.sinceMs === undefined || first.edit?.inherited ? actor : 'an unknown user';
  const [start, end] = (actor === null ? null : activeOf(group, actor, before, names.length === 1)) ?? [
    capitalize(before),
    [after, author && `by ${author}`].filter(Boolean).join(' '),
  ];
  const instance = instanceOf(first);
  const [edit, full] = [describeEdit(first.edit), describeInFull(first.edit)];
  const rest = `${end && ` ${end}`}${names.length > 1 ? ` (${nameList(names)})` : ''}${edit && ': '}`;
  const parts: ChangePart[] = [
    { text: start && name ? `${start} ` : start },
    { text: name, ...(instance && first.action !== 'instance-deleted' && { instance }) },
    { text: rest },
    { text: edit, ...(!hasNoEffect(first) && { difference: true }), ...(full !== null && { full }) },
    { text: others > 0 ? ` (also in ${counted(others, 'other instance')})` : '' },
  ];
  return parts.filter(({ text }) => text !== '');
}
