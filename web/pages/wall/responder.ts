import type { IncidentSummary } from '~wire/incident.ts';

/** Says who is working on an incident. Returns null if there is no acknowledged incident. */
export function responderText(incident: IncidentSummary | undefined): string | null {
  const by = incident?.acknowledgment?.by;
  if (by === undefined) return null;
  return by === null ? 'Acknowledged' : `${by} is on it`;
}
