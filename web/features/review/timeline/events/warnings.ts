/** Converts warnings to timeline events that span from when they were raised until they cleared. */

import { memberOfWarning } from '~domain/activity/warning.ts';
import type { Occurrence } from '~wire/occurrence.ts';
import type { Member } from '~wire/snapshot.ts';
import type { Warning } from '~wire/warning.ts';
import { type TimelineEvent, createTimelineEvent } from './timeline-event.ts';

/** Most severe first. A severity that is not listed is drawn as moderate. */
export const WARNING_SEVERITIES = [
  { shape: 'offline', label: 'High' },
  { shape: 'attention', label: 'Moderate' },
  { shape: null, label: 'Low' },
] as const;

type WarningOccurrence = Extract<Occurrence, { kind: 'warning' }>;

/**
 * A warning is ongoing until its end is recorded. A live warning with no recorded start begins at
 * `firstSeenAtMs`.
 */
export function warningSpans(
  occurrences: readonly Occurrence[],
  live: readonly Warning[],
  members: readonly Member[],
): TimelineEvent[] {
  const recorded = occurrences
    .flatMap((occurrence): WarningOccurrence[] => (occurrence.kind === 'warning' ? [occurrence] : []))
    .toSorted((a, b) => a.atMs - b.atMs || a.id - b.id);
  const open = new Map<string, TimelineEvent>();
  const spans: TimelineEvent[] = [];
  for (const { phase, atMs, member, warning } of recorded) {
    const started = open.get(warning.uuid);
    if (phase === 'began' && started === undefined) {
      const span = toSpan(warning, atMs, member);
      open.set(warning.uuid, span);
      spans.push(span);
    } else if (phase === 'ended') {
      const span = started ?? toSpan(warning, Math.min(warning.firstSeenAtMs ?? atMs, atMs), member);
      if (started === undefined) spans.push(span);
      span.endMs = atMs;
      open.delete(warning.uuid);
    }
  }
  for (const warning of live) {
    if (open.has(warning.uuid) || warning.firstSeenAtMs === null) continue;
    spans.push(toSpan(warning, warning.firstSeenAtMs, memberOfWarning(warning, members)));
  }
  return spans;
}

const toSpan = (warning: Warning, atMs: number, member: string | null): TimelineEvent =>
  createTimelineEvent({
    key: `warning-${warning.uuid}-${atMs}`,
    kind: 'warnings',
    atMs,
    endMs: null,
    member,
    text: [`${warning.type} (${warning.severity})`, warning.last_message]
      .filter((part) => part !== '')
      .join(': '),
    shape: warning.severity === 'high' ? 'offline' : warning.severity === 'low' ? null : 'attention',
  });
