import { type ReactNode, useState } from 'react';
import { formatDuration } from '~domain/text/duration.ts';
import type { InstanceHistory, InstanceSpan } from '~wire/instance-history.ts';
import { TableSwitch } from '../../components/charts/TableSwitch.tsx';
import { Chips } from '../../components/lanes/Chips.tsx';
import { RIBBON_PX, Ribbon } from '../../components/lanes/Ribbon.tsx';
import { Track } from '../../components/lanes/Track.tsx';
import { MIN_TICK_GAP_PX, minWidthPx, statusBands } from '../../components/lanes/bands.ts';
import { Timestamp } from '../../components/time/Timestamp.tsx';
import { groupByPixel, toSegments } from '../../lib/time/intervals.ts';
import { formatShare } from '../../lib/text/units.ts';
import { DataTable } from '../../ui/DataTable.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { describeSpan, spanShape, uptimeOf } from './instance-spans.ts';

type UptimePanelProps = { history: InstanceHistory; nowMs: number; tools: ReactNode };

const BANDS = statusBands(RIBBON_PX);

/** Shows the instance's status over time, with a tick for each event. */
export function UptimePanel({ history, nowMs, tools }: UptimePanelProps) {
  const [asTable, setAsTable] = useState(false);
  const { spans, events, fromMs, toMs } = history;
  const bounds = { fromMs, toMs };
  const { runningMs, observedMs, unknownMs } = uptimeOf(spans);
  const intervals = spans.map((span) => ({ fromMs: span.fromMs, toMs: span.toMs, value: span }));
  const draw = (widthPx: number) => (
    <>
      <svg aria-hidden="true" width={widthPx} height={RIBBON_PX} className="absolute inset-0">
        <Track pieces={toSegments(intervals, spanShape, minWidthPx, bounds, widthPx)} bands={BANDS} />
        <path
          d={groupByPixel(events.toReversed(), bounds, widthPx, MIN_TICK_GAP_PX)
            .map(({ x }) => `M${Math.round(x) - 1} ${RIBBON_PX - 8}h2v5h-2z`)
            .join('')}
          className="fill-soft"
        />
      </svg>
      <Chips
        intervals={intervals}
        bounds={bounds}
        widthPx={widthPx}
        bands={BANDS}
        labelOf={({ value }) => {
          const shape = spanShape(value);
          return shape === null || shape === 'online' ? null : { shape, label: describeSpan(value) };
        }}
      />
    </>
  );
  return (
    <Panel
      title="Uptime"
      tools={
        <>
          {tools}
          {spans.length > 0 && <TableSwitch on={asTable} onChange={setAsTable} subject="uptime" />}
        </>
      }
    >
      {asTable ? (
        <SpanTable spans={spans} nowMs={nowMs} />
      ) : (
        <Ribbon label="Status over time" spans={spans} bounds={bounds} describe={describeSpan} draw={draw} />
      )}
      <p className={`px-5 pb-3 text-sm text-soft ${asTable || spans.length === 0 ? 'pt-3' : ''}`}>
        {observedMs === 0
          ? 'The instance was not observed in this time range.'
          : `Running for ${formatShare(runningMs / observedMs)} of the observed time.`}
        {observedMs > 0 &&
          unknownMs >= 1000 &&
          ` The state was unknown for ${formatDuration(unknownMs)}, which is not counted.`}
        {history.unreadable > 0 && ' Some stored records could not be read.'}
      </p>
    </Panel>
  );
}

function SpanTable({ spans, nowMs }: { spans: readonly InstanceSpan[]; nowMs: number }) {
  return (
    <DataTable
      label="Status over time, newest first"
      rows={spans.toReversed()}
      keyOf={({ fromMs }) => String(fromMs)}
      initialRows={50}
      className="max-h-80"
      columns={[
        { head: 'From', cell: ({ fromMs }) => <Timestamp atMs={fromMs} nowMs={nowMs} /> },
        { head: 'Duration', cell: ({ fromMs, toMs }) => formatDuration(toMs - fromMs) },
        { head: 'Status', cell: (span) => <UntrustedText text={describeSpan(span)} /> },
      ]}
    />
  );
}
