import { type ReactNode, memo } from 'react';
import { useTerms } from '#web/core/components/useTerms.ts';
import { useZone } from '#web/core/url/display.tsx';
import { zoneName } from '#web/lib/time/instant.ts';
import type { Tick } from '#web/lib/time/time-ticks.ts';
import type { RenderedScale, TimelineScale } from '../navigation/slide.ts';
import { SlideLayer } from '../navigation/SlideLayer.tsx';
import type { TimelineData } from '../timeline-data.ts';
import { Axis } from './Axis.tsx';
import { EventRow } from './EventRows.tsx';
import { AXIS_PX, DOWNTIME_PX, HEAD_ROW_PX, type HeadRow, headHeightPx } from './geometry.ts';
import { IncidentRow } from './IncidentRow.tsx';
import { VerdictRow } from './VerdictRow.tsx';

const ROW_LABELS: Readonly<Record<Exclude<HeadRow, 'verdict'>, string>> = {
  incidents: 'Incidents',
  events: 'Events',
  warnings: 'Warnings',
  notes: 'Notes',
};

type HeadRowsProps = {
  drawn: RenderedScale;
  moving: boolean;
  timeline: TimelineData;
  ticks: readonly Tick[];
  stepMs: number;
  labelPx: number;
  activeRow: number | null;
  notes(line: TimelineScale): ReactNode;
};

/** The sticky header: the time axis and the cluster-wide rows. */
export const HeadRows = memo(function HeadRows(props: HeadRowsProps) {
  const { drawn, moving, timeline, ticks, stepMs, labelPx, activeRow, notes } = props;
  const line = { bounds: drawn.bounds, widthPx: drawn.widthPx };
  const { Cluster } = useTerms('live');
  const zone = useZone();
  const contentOf = (row: HeadRow): ReactNode => {
    if (row === 'verdict') return <VerdictRow {...line} levels={timeline.levels} gaps={timeline.gaps} />;
    if (row === 'notes') return notes(line);
    const content = { ...line, events: timeline.eventsIn(row), endMs: timeline.endMs };
    return row === 'incidents' ? (
      <IncidentRow {...content} unseen={timeline.unseen} />
    ) : (
      <EventRow {...content} />
    );
  };
  return (
    <div
      style={{ height: headHeightPx(timeline.headRows.length) }}
      className="sticky top-0 z-10 border-b border-edge bg-surface text-sm"
    >
      <div style={{ height: AXIS_PX }} className="flex bg-sunken text-faint">
        <span style={{ width: labelPx, lineHeight: `${AXIS_PX}px` }} className="shrink-0 pl-5 max-sm:pl-3">
          {zoneName(drawn.bounds.toMs, zone)}
        </span>
      </div>
      {timeline.headRows.map((row, index) => (
        <div
          key={row}
          style={{ height: HEAD_ROW_PX }}
          className={`flex ${activeRow === index ? 'bg-hover' : ''}`}
        >
          <span style={{ width: labelPx }} className="flex shrink-0 items-center pl-5 text-soft max-sm:pl-3">
            {row === 'verdict' ? `${Cluster} status` : ROW_LABELS[row]}
          </span>
        </div>
      ))}
      <div
        style={{ width: DOWNTIME_PX }}
        className="absolute top-0 -bottom-px left-full border-b border-edge bg-surface max-md:hidden"
      >
        <p style={{ lineHeight: `${AXIS_PX}px` }} className="bg-sunken pr-5 text-right text-faint">
          Down
        </p>
      </div>
      <SlideLayer drawn={drawn} moving={moving} leftPx={labelPx}>
        <div style={{ height: AXIS_PX }} className="absolute inset-x-0 top-0 text-faint">
          <Axis {...line} ticks={ticks} stepMs={stepMs} />
        </div>
        {timeline.headRows.map((row, index) => (
          <div
            key={row}
            style={{ top: AXIS_PX + index * HEAD_ROW_PX, height: HEAD_ROW_PX }}
            className="absolute inset-x-0 overflow-hidden"
          >
            {contentOf(row)}
          </div>
        ))}
      </SlideLayer>
    </div>
  );
});
