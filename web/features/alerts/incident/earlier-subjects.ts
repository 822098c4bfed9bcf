/** Names the subjects of earlier incidents, and the list that has more of them. */

import { qualifiedName } from '~domain/instances/instance-name.ts';
import type { ProblemSubject } from '~wire/incident.ts';

export function labelOf(subject: ProblemSubject): string {
  const { kind, name, member } = subject;
  if (name === null) return 'the cluster';
  const qualified = qualifiedName({ ...subject, name });
  if (kind === 'member' || kind === 'instance') return qualified;
  return `${kind} ${qualified}${member === null ? '' : ` on ${member}`}`;
}

/** The list of incidents can search for only one member or instance. */
export function fullListOf([subject, ...others]: readonly ProblemSubject[]): {
  search: string | null;
  label: string;
} {
  const isSearchable = subject?.kind === 'member' || subject?.kind === 'instance';
  return isSearchable && others.length === 0
    ? { search: labelOf(subject), label: `All for this ${subject.kind}` }
    : { search: null, label: 'All in this cluster' };
}
