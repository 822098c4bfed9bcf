import type { IncidentSummary } from '~wire/incident.ts';

/** Returns a label that names the user who acknowledged the incident, or null if it is unacknowledged. */
export function responderText(incident: IncidentSummary | undefined): string | null {
  const by = incident?.acknowledgment?.by;
  if (by === undefined) return null;
  return by === null ? 'Acknowledged' : `${by} is on it`;
}
