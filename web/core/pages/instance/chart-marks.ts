/** Builds the marks on the time axis of an instance's charts. */

import { describeEdit } from '~domain/edits/differences.ts';
import { isEdit } from '~domain/edits/edit-events.ts';
import { describeCause, outagesOf } from '~domain/instances/spans.ts';
import type { InstanceHistory } from '~wire/instance-history.ts';
import type { LabeledMark } from '#web/core/components/charts/chart-data.ts';

export const MARK_STYLES = {
  Edit: { shape: 'diamond', color: '--color-soft' },
  Outage: { shape: 'cross', color: '--color-offline' },
} as const;

/** Returns the edits and outages since `startMs`, oldest first. */
export function marksOf(
  { events, spans }: Pick<InstanceHistory, 'events' | 'spans'>,
  startMs: number,
): LabeledMark[] {
  const edits = events
    .filter((event) => isEdit(event) && event.edit?.differences.length !== 0)
    .map(({ atMs, sinceMs, edit }) => {
      const [kind, changes] = [sinceMs === undefined ? 'Edit' : 'Earlier edit found', describeEdit(edit)];
      return {
        ...MARK_STYLES.Edit,
        fromMs: atMs,
        toMs: atMs,
        label: changes === '' ? kind : `${kind}: ${changes}`,
      };
    });
  const outages = outagesOf(spans).map(({ fromMs, toMs, condition, cause }) => {
    const kind = condition === 'planned' ? 'Planned outage' : 'Outage';
    const label = cause === undefined || cause.kind === 'unknown' ? kind : `${kind}: ${describeCause(cause)}`;
    return { ...MARK_STYLES.Outage, fromMs, toMs, label };
  });
  return [...edits, ...outages].filter(({ toMs }) => toMs >= startMs).toSorted((a, b) => a.fromMs - b.fromMs);
}
