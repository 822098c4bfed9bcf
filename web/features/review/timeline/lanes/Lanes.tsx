import { type PointerEvent, type ReactNode, useCallback, useMemo, useRef, useState } from 'react';
import { useNavigate } from 'react-router';
import { formatDowntime } from '~domain/summary/downtime.ts';
import { intervalAt } from '#web/core/components/lanes/member-lanes.ts';
import { BrushMark, Crosshair, SelectedTimeMark } from '#web/core/components/lanes/Overlays.tsx';
import type { At } from '#web/core/url/at.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import type { TimelineView } from '#web/features/review/url/period.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import type { DragMode } from '#web/lib/time/gesture.ts';
import { type Bounds, toMs, toPx } from '#web/lib/time/intervals.ts';
import { ShortNamesContext } from '#web/ui/UntrustedText.tsx';
import { useGestures } from '#web/ui/useGestures.ts';
import { useSize } from '#web/ui/useSize.ts';
import { useStableValue } from '#web/ui/useStableValue.ts';
import { useVirtualRows } from '#web/ui/useVirtualRows.ts';
import { type HistoryExtent, periodBetween, boundsOf } from '../bounds.ts';
import { EventLinks } from '../events/EventLinks.tsx';
import { eventsWithin } from '../events/timeline-event.ts';
import { type Cursor, cursorMs } from '../navigation/cursor.ts';
import { type LanePosition, actionForKey } from '../navigation/lane-keys.ts';
import type { TimelineScale } from '../navigation/slide.ts';
import { SlideLayer } from '../navigation/SlideLayer.tsx';
import { useSlide } from '../navigation/useSlide.ts';
import type { TimelineData } from '../timeline-data.ts';
import { CursorValue } from './CursorValue.tsx';
import { Gaps } from './Gaps.tsx';
import { AXIS_PX, DOWNTIME_PX, HEAD_ROW_PX, headHeightPx, laneHeightPx } from './geometry.ts';
import { HeadRows } from './HeadRows.tsx';
import { labelLayoutOf } from './label-layout.ts';
import { LaneLabel } from './LaneLabel.tsx';
import { LastingWarnings } from './LastingWarnings.tsx';
import { type SubjectLane, subjectAt } from './subject-lanes.ts';
import { Tracks } from './Tracks.tsx';
import { useTicks } from './useTicks.ts';

type LanesProps = {
  timeline: TimelineData;
  cluster: string;
  view: TimelineView;
  /** The start and end of the visible time range. */
  bounds: Bounds;
  extent: HistoryExtent;
  /** The selected time. */
  at: At;
  dragMode: DragMode;
  isLoading: boolean;
  /** Renders the content of the notes row. */
  notes(line: TimelineScale): ReactNode;
};

/** Renders one virtualized lane per subject, below the cluster-wide rows. */
export function Lanes({
  timeline,
  cluster,
  view,
  bounds: committedBounds,
  extent,
  at,
  dragMode,
  isLoading,
  notes,
}: LanesProps) {
  const paths = usePaths();
  const navigate = useNavigate();
  const scroller = useRef<HTMLDivElement>(null);
  const { ref, size } = useSize();
  const [cursor, setCursor] = useState<Cursor | null>(null);
  /** Start of the keyboard selection in progress, or null if there is none. */
  const [anchorMs, setAnchorMs] = useState<number | null>(null);
  const members = useStableValue(timeline.rows.map(({ name }) => name));
  const others = useStableValue(
    timeline.lanes.flatMap(({ subject, name }) => (subject.kind === 'member' ? [] : name)),
  );
  const { labelPx, shortNames } = useMemo(
    () => labelLayoutOf(members, others, size?.widthPx ?? 0),
    [members, others, size?.widthPx],
  );
  const widthPx = Math.max(1, (size?.widthPx ?? 0) - labelPx);
  const content = useRef<HTMLDivElement>(null);
  const sliding = useSlide(content, view.period, committedBounds, widthPx, view.setPeriod);
  const { drawn, bounds, moving } = sliding;
  const rowPx = laneHeightPx(timeline.rows.length);
  const headRows = timeline.headRows.length;
  const headPx = headHeightPx(headRows);
  const lanes = useVirtualRows({
    count: timeline.lanes.length,
    scroller,
    keyOf: String,
    estimateHeightPx: useCallback(() => rowPx, [rowPx]),
  });
  const timeAtPx = (px: number): number => Math.round(toMs(px, sliding.visible(), widthPx));

  const rowOf = (event: PointerEvent): number => {
    const contentTop = event.currentTarget.getBoundingClientRect().top;
    const y = event.clientY - (scroller.current?.getBoundingClientRect().top ?? contentTop);
    if (y < headPx) return Math.max(0, Math.floor((y - AXIS_PX) / HEAD_ROW_PX));
    return headRows + Math.floor((event.clientY - contentTop - headPx) / rowPx);
  };
  const gestures = useGestures(content, {
    visible: sliding.visible,
    widthPx,
    leftPx: labelPx,
    extent,
    dragMode,
    usesWheel: true,
    onMove: sliding.move,
    onMoveEnd: sliding.commit,
    onSelect: ({ startPx, endPx }) => selectRange(timeAtPx(startPx), timeAtPx(endPx)),
    onClick: (px) => view.setAt(timeAtPx(Math.min(px, widthPx))),
  });
  const selectRange = (aMs: number, bMs: number): void => {
    const { fromMs, toMs: endMs } = { fromMs: Math.min(aMs, bMs), toMs: Math.max(aMs, bMs) };
    view.setSelection(endMs > fromMs ? { fromMs, toMs: endMs } : null);
  };

  const pathOf = (of: SubjectLane): string => {
    const {
      kind,
      name,
      project = 'default',
      member,
    } = at === 'live' ? of.subject : subjectAt(of, timeline.renames, at);
    if (kind === 'instance') return paths.instance(cluster, project, name ?? '');
    return member === null ? paths.cluster(cluster) : paths.member(cluster, member);
  };
  const goTo = ({ row, atMs }: LanePosition): void => {
    setCursor({ row, by: 'keys', atMs });
    if (row >= headRows) lanes.scrollTo(row - headRows, headPx);
  };
  const start: LanePosition = { row: 0, atMs: bounds.toMs - 1 };
  const onKey = (key: string, shift: boolean): boolean => {
    const position = cursor === null ? start : { row: cursor.row, atMs: cursorMs(cursor, bounds, widthPx) };
    const action = actionForKey(key, shift, position, { timeline, bounds, extent });
    if (action === null) return false;
    switch (action.kind) {
      case 'go':
        goTo(action.position);
        break;
      case 'period':
        view.stepPeriod((latest) => action.step(boundsOf(latest, extent)));
        break;
      case 'moment':
        view.setAt(Math.round(action.atMs));
        break;
      case 'mark':
        if (anchorMs !== null) selectRange(anchorMs, Math.round(action.atMs));
        setAnchorMs(anchorMs === null ? Math.round(action.atMs) : null);
        goTo(position);
        break;
      case 'zoom':
        if (view.selection !== null)
          view.setPeriod(periodBetween(view.selection.fromMs, view.selection.toMs, extent));
        break;
      case 'open':
        void navigate(pathOf(action.lane));
        break;
      case 'evidence':
        view.toggleEvidence(action.member);
        goTo({ ...position, row: headRows + timeline.lanes.findIndex(({ name }) => name === action.member) });
        break;
      case 'leave':
        dismiss();
    }
    return true;
  };
  /**
   * Each press of Escape clears the first of these that exists: a selection in progress, the selected range,
   * the selected time, the cursor.
   */
  const dismiss = (): void => {
    if (gestures.brush !== null) gestures.cancel();
    else if (anchorMs !== null) setAnchorMs(null);
    else if (view.selection !== null) view.setSelection(null);
    else if (at !== 'live') view.setAt('live');
    else setCursor(null);
  };

  const { ticks, stepMs } = useTicks(drawn);
  const line = useMemo(() => ({ bounds: drawn.bounds, widthPx: drawn.widthPx }), [drawn]);
  const [first = 0, last = -1] = [lanes.rows.at(0)?.index, lanes.rows.at(-1)?.index];
  const visibleLanes = useMemo(
    () =>
      Array.from({ length: last - first + 1 }, (_, nth) => ({
        index: first + nth,
        top: headPx + (first + nth) * rowPx,
      })),
    [first, last, headPx, rowPx],
  );
  // Hide the cursor during a pan or zoom, when the values change too quickly to read.
  const activeCursor = moving ? null : cursor;
  const activeMs = activeCursor === null ? null : cursorMs(activeCursor, bounds, widthPx);
  const toDrawnPx = (atMs: number): number => toPx(atMs, drawn.bounds, drawn.widthPx);
  const { brush } = gestures;
  const lastMs = Math.min(bounds.toMs, timeline.endMs) - 1;
  const leader = intervalAt(timeline.leaders, lastMs)?.value;
  return (
    <>
      <div
        ref={scroller}
        role="application"
        aria-roledescription="timeline"
        aria-label="Lanes: use the up and down arrows to move between lanes, and left and right to move between changes"
        tabIndex={0}
        onKeyDown={(event) => {
          const isOwnEvent = event.target === event.currentTarget;
          if (
            isOwnEvent &&
            !event.ctrlKey &&
            !event.metaKey &&
            !event.altKey &&
            onKey(event.key, event.shiftKey)
          )
            event.preventDefault();
        }}
        onFocus={(event) => {
          if (event.target === event.currentTarget && event.target.matches(':focus-visible')) goTo(start);
        }}
        onBlur={() => setCursor((previous) => (previous?.by === 'keys' ? null : previous))}
        className="max-h-[70dvh] min-h-0 flex-1 overflow-x-hidden overflow-y-auto overscroll-y-contain outline-offset-[-2px]"
      >
        <div
          ref={(element) => {
            content.current = element;
            return ref(element);
          }}
          style={{ height: headPx + lanes.heightPx }}
          className={`relative md:mr-28 touch-pan-y select-none ${moving || dragMode === 'move' ? 'cursor-grab' : 'cursor-crosshair'}`}
          {...gestures.handlers}
          onPointerMove={(event) => {
            const px = event.clientX - event.currentTarget.getBoundingClientRect().left - labelPx;
            setCursor(px < 0 || px > widthPx ? null : { row: rowOf(event), by: 'pointer', px });
            gestures.handlers.onPointerMove(event);
          }}
          onPointerLeave={() => setCursor((previous) => (previous?.by === 'pointer' ? null : previous))}
        >
          {visibleLanes.map(({ index, top }) => {
            const row = timeline.lanes[index];
            if (row === undefined) return null;
            return (
              <div
                key={row.key}
                style={{ top, height: rowPx }}
                className={`absolute inset-x-0 flex ${activeCursor?.row === index + headRows ? 'bg-hover/60' : row.evidence ? 'bg-sunken' : ''}`}
              >
                <div
                  style={{ width: labelPx }}
                  className="flex cursor-default items-center gap-1 px-2 max-sm:pl-0"
                >
                  <ShortNamesContext value={shortNames}>
                    <LaneLabel
                      lane={row}
                      to={pathOf(row)}
                      atMs={lastMs}
                      isLeader={leader === row.name}
                      view={view}
                    />
                  </ShortNamesContext>
                </div>
                <p
                  style={{ width: DOWNTIME_PX }}
                  className="absolute inset-y-0 left-full flex cursor-default items-center justify-end pr-5 text-right text-sm leading-none text-soft max-md:hidden"
                >
                  {row.isLost ? 'lost' : row.downtime && keepUnits(formatDowntime(row.downtime))}
                </p>
              </div>
            );
          })}
          <SlideLayer drawn={drawn} moving={moving} leftPx={labelPx}>
            <Tracks
              line={line}
              timeline={timeline}
              ticks={ticks}
              visibleLanes={visibleLanes}
              firstMs={extent.firstMs}
              rowPx={rowPx}
              topPx={headPx}
            />
          </SlideLayer>
          <HeadRows
            drawn={drawn}
            moving={moving}
            timeline={timeline}
            ticks={ticks}
            stepMs={stepMs}
            labelPx={labelPx}
            activeRow={activeCursor?.row ?? null}
            notes={notes}
          />
          <SlideLayer drawn={drawn} moving={moving} leftPx={labelPx} className="z-[11]">
            <Gaps {...line} gaps={timeline.gaps} />
            {view.selection !== null && (
              <BrushMark fromPx={toDrawnPx(view.selection.fromMs)} toPx={toDrawnPx(view.selection.toMs)} />
            )}
            {anchorMs !== null && activeMs !== null && (
              <BrushMark fromPx={toDrawnPx(anchorMs)} toPx={toDrawnPx(activeMs)} />
            )}
            {brush !== null && (
              <BrushMark fromPx={brush.startPx - drawn.leftPx} toPx={brush.endPx - drawn.leftPx} />
            )}
            {at !== 'live' && <SelectedTimeMark px={toDrawnPx(at)} />}
          </SlideLayer>
          {isLoading && (
            <p
              data-awaited
              style={{ left: labelPx }}
              className="pointer-events-none absolute inset-y-0 right-0 z-[12] bg-surface/80 pt-20 text-center font-medium"
            >
              Loading this range…
            </p>
          )}
          {activeMs !== null && <Crosshair px={labelPx + toPx(activeMs, bounds, widthPx)} />}
        </div>
      </div>
      <CursorValue
        cursor={activeCursor}
        timeline={timeline}
        bounds={bounds}
        widthPx={widthPx}
        extent={extent}
        selecting={anchorMs !== null}
      />
      <EventLinks cluster={cluster} events={eventsWithin(timeline.events, bounds)} nowMs={timeline.nowMs} />
      <LastingWarnings warnings={timeline.lasting} />
    </>
  );
}
