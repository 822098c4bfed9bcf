import type { IncidentSummary } from '../../wire/incident.ts';

/** Returns the title in the present tense while the incident is open, and in the past tense afterwards. */
export function incidentTitle({
  title,
  pastTitle,
  endedAtMs,
}: Pick<IncidentSummary, 'title' | 'pastTitle' | 'endedAtMs'>): string {
  if (endedAtMs === null) return title;
  // Store format 4 has only the present tense, always in the form "SUBJECT is STATE" or its plural.
  return pastTitle ?? title.replace(/ (?:is|are) /, (verb) => (verb === ' is ' ? ' was ' : ' were '));
}
