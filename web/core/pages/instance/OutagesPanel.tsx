import type { ReactNode } from 'react';
import {
  availabilityOf,
  countsPauses,
  describeCause,
  describeEnding,
  describeLength,
  includesPredecessor,
  outagesOf,
  timeIn,
  timeLeftPaused,
} from '~domain/instances/spans.ts';
import { formatDowntime, instanceDowntime } from '~domain/summary/downtime.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { formatShare } from '~domain/text/share.ts';
import type { Problem } from '~wire/incident.ts';
import type { InstanceHistory } from '~wire/instance-history.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import { toSpanIntervals } from '#web/core/components/instances/span-states.ts';
import { Ribbon } from '#web/core/components/lanes/Ribbon.tsx';
import { isAboutInstance } from '#web/core/components/outage-problems.ts';
import { OutageTable } from '#web/core/components/OutageTable.tsx';
import { Panel } from '#web/ui/Panel.tsx';

type OutagesPanelProps = {
  cluster: string;
  instance: InstanceRef;
  history: InstanceHistory;
  nowMs: number;
  tools: ReactNode;
};

/** Shows the instance's spans, and a row for each time that it was down. */
export function OutagesPanel({ cluster, instance, history, nowMs, tools }: OutagesPanelProps) {
  const { spans, toMs } = history;
  // A history that is shorter than the range fills the strip.
  const bounds = { fromMs: spans[0]?.fromMs ?? history.fromMs, toMs };
  const outages = outagesOf(spans);
  const withPauses = countsPauses({ ...history.value, watched: history.watched === true });
  const [availability, downtime, unknownMs] = [
    availabilityOf(spans, withPauses),
    formatDowntime(instanceDowntime(spans, history)),
    timeIn(spans, 'unknown'),
  ];
  const pausedMs = withPauses ? timeLeftPaused(spans) : 0;
  const rows = outages.map((outage) => ({
    ...outage,
    witnessed: outage.downtime?.witnessed !== false,
    isPlanned: outage.condition === 'planned',
    length: describeLength(outage, toMs),
    isAbout: (problem: Problem) => isAboutInstance(problem, instance, outage.cause),
    texts: [describeCause(outage.cause), outage.ending ? describeEnding(outage.ending) : ''],
  }));
  const notes = [
    outages.length === 0 &&
      (availability === null ? 'The instance was not seen running in this time range.' : 'No outages.'),
    pausedMs > 0 && `It was left paused for ${formatDuration(pausedMs)}, which counts as unavailable.`,
    includesPredecessor(spans) && 'This range includes a deleted instance of the same name.',
    bounds.fromMs > history.fromMs && `The history covers only ${formatDuration(toMs - bounds.fromMs)}.`,
    unknownMs >= 1000 &&
      `The state was unknown for ${formatDuration(unknownMs)}, which does not count toward availability.`,
    history.unreadable > 0 && 'Some stored records could not be read.',
  ].filter((note) => note !== false);
  const down = downtime && `, ${downtime} down`;
  return (
    <Panel
      title="Outages"
      count={availability === null ? '' : `${formatShare(availability)} available${down}`}
      tools={tools}
    >
      <Ribbon states={toSpanIntervals(spans)} bounds={bounds} note={notes.join(' ')} />
      {rows.length > 0 && (
        <OutageTable cluster={cluster} heads={['Cause', 'End']} rows={rows} nowMs={nowMs} />
      )}
    </Panel>
  );
}
