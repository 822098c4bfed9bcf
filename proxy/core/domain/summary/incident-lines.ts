/** Summary lines for incidents, which keep their own titles. */

import type { IncidentSummary } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { SummaryEntry } from '#core/wire/review.ts';
import { LEVEL_RANK } from '../problems/record.ts';
import { formatSpan, lengthWithin } from './incident-span.ts';
import { lossesIn, lostCountOf } from './lost-count.ts';

function titleOf(incident: IncidentSummary): string {
  const { title, pastTitle, endedAtMs } = incident;
  return pastTitle ?? (endedAtMs === null ? title : `${title} (resolved after ${formatSpan(incident)})`);
}

/** Ranks by the instances that were lost, then by severity, and then by length. `toMs` must not be in the future. */
export function incidentLines(
  incidents: readonly IncidentSummary[],
  problems: readonly ProblemRecord[],
  fromMs: number,
  toMs: number,
): SummaryEntry[] {
  const losses = lossesIn(problems);
  const lostIn = ({ incident }: { incident: { fromMs: number; toMs: number | null } }): number =>
    lostCountOf(losses.filter(({ atMs }) => incident.fromMs < atMs && atMs <= (incident.toMs ?? Infinity)));
  return incidents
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
    .toSorted(
      (a, b) =>
        lostIn(b) - lostIn(a) ||
        LEVEL_RANK[b.incident.severity] - LEVEL_RANK[a.incident.severity] ||
        b.ms - a.ms,
    );
}
