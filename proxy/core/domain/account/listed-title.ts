/** Names an incident in a list as its page does. */

import type { ListedIncident } from '#core/wire/incident.ts';

/** Separates the events in the `cause` of an incident's row. */
export const EVENT_SEPARATOR = ' · ';

/**
 * `omitted` has the further events of a resolved incident. Another release can have stored the title, so only its
 * text shows which of them it states.
 */
export function listedTitleOf({ title, pastTitle, row }: ListedIncident): {
  title: string;
  omitted: string[];
} {
  if (pastTitle === undefined) return { title, omitted: [] };
  const events = row?.cause?.split(EVENT_SEPARATOR) ?? [];
  return {
    title: pastTitle,
    omitted: events.filter((each) => !pastTitle.toLowerCase().includes(each.toLowerCase())),
  };
}
