/** Names the list that has more of the earlier incidents. */

import type { Terms } from '~domain/members/terms.ts';
import { subjectLabel } from '~domain/summary/lead-up.ts';
import type { ProblemSubject } from '~wire/incident.ts';

/** The list of incidents can search for only one member or instance. */
export function fullListOf(
  [subject, ...others]: readonly ProblemSubject[],
  terms: Terms,
): {
  search: string | null;
  label: string;
} {
  const isSearchable = subject?.kind === 'member' || subject?.kind === 'instance';
  return isSearchable && others.length === 0
    ? {
        search: subjectLabel(subject),
        label: `All for this ${subject.kind === 'member' ? terms.member : subject.kind}`,
      }
    : { search: null, label: `All for this ${terms.cluster}` };
}
