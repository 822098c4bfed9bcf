/** Summary lines for incidents, which keep their own titles. */

import type { IncidentSummary } from '../../wire/incident.ts';
import type { SummaryEntry } from '../../wire/review.ts';
import { LEVEL_RANK } from '../problems/record.ts';
import { formatSpan, lengthWithin } from './incident-span.ts';

function titleOf(incident: IncidentSummary): string {
  const { title, pastTitle, endedAtMs } = incident;
  return pastTitle ?? (endedAtMs === null ? title : `${title} (resolved after ${formatSpan(incident)})`);
}

/** Returns the most severe first, and then the longest. `toMs` must not be in the future. */
export const incidentLines = (
  incidents: readonly IncidentSummary[],
  fromMs: number,
  toMs: number,
): SummaryEntry[] =>
  incidents
    .map((incident) => {
      const { id, severity, startedAtMs, witnessed = true, endedAtMs, endedAfterMs } = incident;
      return {
        kind: 'incident' as const,
        text: titleOf(incident),
        members: [],
        count: 1,
        ms: lengthWithin(incident, fromMs, toMs).minMs,
        incident: {
          id,
          severity,
          fromMs: startedAtMs,
          witnessed,
          toMs: endedAtMs,
          ...(endedAfterMs !== undefined && { endedAfterMs }),
        },
      };
    })
    .toSorted((a, b) => LEVEL_RANK[b.incident.severity] - LEVEL_RANK[a.incident.severity] || b.ms - a.ms);
