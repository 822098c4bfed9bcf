import type { ProblemSummary } from '~wire/briefing.ts';
import type { LiveIncident } from '~wire/incident.ts';

/** Returns alternative labels for an acknowledged or silenced problem, longest first. Otherwise the list is empty. */
export function describeHandling({ standing }: ProblemSummary, incident: LiveIncident | undefined): string[] {
  if (standing.handling === null) return [];
  if (standing.handling === 'silenced')
    return incident?.silence?.by ? [`Silenced by ${incident.silence.by}`, 'Silenced'] : ['Silenced'];
  if (!incident?.acknowledgment)
    return [...(incident?.clearedAcknowledgment ? [incident.clearedAcknowledgment] : []), 'Acknowledged'];
  const { by, comment } = incident.acknowledgment;
  const plain = by === null ? 'Acknowledged' : `Acknowledged by ${by}`;
  const quoted =
    comment === '' ? [] : [`${plain}: “${comment}”`, ...(by === null ? [] : [`${by}: “${comment}”`])];
  return [...new Set([...quoted, plain, 'Acknowledged'])];
}
