import { describeAction } from '#core/domain/activity/action.ts';
import { describeChange } from '#core/domain/activity/change.ts';
import { describeEdit } from '#core/domain/edits/differences.ts';
import { plainMessage } from '#core/domain/text/plain-message.ts';
import type { Change } from '#core/wire/change.ts';
import type { NewOccurrence } from '../store.ts';

/** Has the note both as the server wrote it and as it is displayed. */
export function changeSearchText(
  change: Pick<Change, 'kind' | 'member' | 'before' | 'after' | 'note'>,
): string {
  const { member, kind, note } = change;
  return join([member, kind, describeChange(change), ...new Set([note, note && plainMessage(note)])]);
}

export function occurrenceSearchText(occurrence: NewOccurrence): string {
  switch (occurrence.kind) {
    case 'lifecycle': {
      const { action, source, subject, project, location, requestor } = occurrence.event;
      return join([
        occurrence.member,
        action,
        spaced(action),
        source,
        subject,
        project,
        location,
        requestor?.username,
        occurrence.event.requestorName,
        describeEdit(occurrence.event.edit) || null,
      ]);
    }
    case 'operation': {
      const { description, status, location, err, subjects, requestor, requestorName } = occurrence.operation;
      return join([
        occurrence.member,
        description,
        status,
        location,
        err,
        ...subjects,
        requestor,
        requestorName,
      ]);
    }
    case 'warning': {
      const { location, project, type, severity, last_message, entity_url } = occurrence.warning;
      return join([occurrence.member, type, severity, last_message, entity_url, project, location]);
    }
    case 'action':
      return join([occurrence.member, describeAction(occurrence.action), occurrence.action.message]);
  }
}

/** The UI displays `instance-started` as two words. */
const spaced = (action: string): string => action.replaceAll('-', ' ');

const join = (words: readonly (string | null | undefined)[]): string =>
  words
    .filter((word) => word !== null && word !== undefined && word !== '')
    .join(' ')
    .toLowerCase();

/** Returns a substring pattern for `like ... escape '!'`. */
export const likePattern = (text: string): string => `%${text.toLowerCase().replaceAll(/[!%_]/g, '!$&')}%`;
