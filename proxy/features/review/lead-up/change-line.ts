/** The lines in which an incident or a report lists entries. */

import type { Entry, EntryGroup } from '#core/domain/activity/entries/entry.ts';
import { groupEntries } from '#core/domain/activity/entries/rows.ts';
import {
  describeEdits,
  describeMain,
  describeNotes,
  findLinkedInstance,
  plainText,
} from '#core/domain/activity/entries/sentence.ts';
import { hasNoEffect } from '#core/domain/activity/format-event.ts';
import type { ChangePart, OtherChanges, ReviewLogEntry } from '#core/wire/review.ts';

export type ChangeLine = { line: ReviewLogEntry; group: EntryGroup };

/** Unlike a row of Activity, a line cannot be opened, so edits with different values never share one. */
export const groupAlike = (entries: readonly Entry[]): EntryGroup[] =>
  [...Map.groupBy(entries, ({ edit }) => JSON.stringify(edit)).values()].flatMap((same) =>
    groupEntries(same.toSorted((a, b) => a.atMs - b.atMs)),
  );

/** `suffix` follows the sentence. */
type LineOptions = { namesAll?: boolean; suffix?: string };

function listParts(
  [head, ...tail]: EntryGroup,
  { namesAll = false, suffix = '' }: LineOptions,
): ChangePart[] {
  // The line has the bounds of a time that was not observed.
  const { sinceMs: _sinceMs, ...first } = head;
  const group: EntryGroup = [first, ...tail];
  const instances = new Map(
    group.map((each) => [
      each.subject?.name,
      each.action === 'instance-deleted' ? null : findLinkedInstance(each),
    ]),
  );
  const main = describeMain(group, { cluster: '', linkAtMs: null, isProse: true, namesAll }).map(
    ({ text, path }): ChangePart => {
      const instance = path !== undefined && instances.get(text);
      return instance ? { text, instance } : { text };
    },
  );
  const [short, full, notes] = [
    describeEdits(group, true),
    describeEdits(group, false),
    describeNotes(group),
  ];
  const parts: ChangePart[] = [
    ...main,
    { text: short || notes ? ': ' : '' },
    {
      text: short,
      ...(!hasNoEffect(first) && { difference: true }),
      ...(full.length > short.length && { full }),
    },
    { text: `${short && notes ? ', ' : ''}${notes}${suffix}` },
  ];
  return parts.filter(({ text }) => text !== '');
}

/** The line has the time of the group's last entry. */
export function describeLine(group: EntryGroup, options: LineOptions = {}): ChangeLine {
  const [parts, { atMs }] = [listParts(group, options), group.at(-1) ?? group[0]];
  const afterMs = group.some(({ sinceMs }) => sinceMs !== undefined)
    ? Math.min(...group.map((each) => each.sinceMs ?? each.atMs))
    : undefined;
  const time = { atMs, witnessed: afterMs === undefined, ...(afterMs !== undefined && { afterMs }) };
  const line = { ...time, visibleAtMs: atMs, level: null, text: plainText(parts), parts, problems: [] };
  return { line, group };
}

/** The earlier changes can have preceded the fault. The later ones were made during the incident. */
export type IncidentChanges = {
  /** The sentence that an alert has about the last edit. It can be empty. */
  recentEdit: string;
  earlierChanges: ReviewLogEntry[];
  otherChanges?: OtherChanges;
  laterChanges: ChangeLine[];
  otherLaterChanges?: OtherChanges;
};
