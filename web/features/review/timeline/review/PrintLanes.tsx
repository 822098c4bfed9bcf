import type { ReactNode } from 'react';
import { isUnrecordedGap } from '~domain/verdict/recording-gap.ts';
import type { StatusHistory } from '~wire/series.ts';
import { kindLabel } from '#web/core/components/lanes/kind-label.ts';
import { memberStates } from '#web/core/components/lanes/lane-states.ts';
import { Leadership } from '#web/core/components/lanes/Leadership.tsx';
import { levelShape, wasMember } from '#web/core/components/lanes/member-lanes.ts';
import { Grid } from '#web/core/components/lanes/Overlays.tsx';
import { PatternScope, TrackTextures } from '#web/core/components/lanes/Track.tsx';
import { useTerms } from '#web/core/components/useTerms.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import { shortenNames, textWidthRem } from '#web/lib/text/short-names.ts';
import { type Bounds, endedAt, within } from '#web/lib/time/intervals.ts';
import { ShortNamesContext, UntrustedText } from '#web/ui/UntrustedText.tsx';
import { Axis } from '../lanes/Axis.tsx';
import { Gaps } from '../lanes/Gaps.tsx';
import { HEAD_ROW_PX } from '../lanes/geometry.ts';
import { LegendEntries } from '../lanes/Legend.tsx';
import { StateTrack } from '../lanes/StateTrack.tsx';
import { useTicks } from '../lanes/useTicks.ts';
import { VerdictRow } from '../lanes/VerdictRow.tsx';
import { buildHistory } from '../timeline-data.ts';

/** The width of an A4 page between its margins, at 96 px per inch. */
const PAGE_PX = 690;
/** Text widths are estimated for the screen, and the printed font is smaller. */
const REM_PX = 14.5;
/** The labels are as wide as the longest name, within these limits. */
const LABEL_REM = { min: 7, max: 15 };
const NO_FILTER = { member: '', text: '', kinds: [] };

/** Renders the lanes for printing. They are not virtualized and can span several pages. */
export function PrintLanes({ statusHistory, bounds }: { statusHistory: StatusHistory; bounds: Bounds }) {
  const endMs = statusHistory.toMs;
  const sources = {
    entries: [],
    changes: [],
    occurrences: [],
    problems: statusHistory.problems ?? [],
    live: null,
  };
  const history = buildHistory(statusHistory, false, sources, NO_FILTER);
  const levels = endedAt(history.levels, 'unknown', endMs, endMs);
  const leaders = endedAt(history.leaders, null, endMs, endMs);
  const gaps = statusHistory.blind
    .filter(isUnrecordedGap)
    .map(({ fromMs, toMs, cause }) => ({ fromMs, toMs: toMs ?? endMs, value: cause }));
  const lanes = Object.keys(statusHistory.members)
    .toSorted(compareNatural)
    .map((name) => history.laneOf(name))
    .filter((lane) => wasMember(lane, bounds))
    .map((lane) => ({
      name: lane.name,
      states: memberStates(lane, history.problemsOf(lane.name), endMs, kindLabel),
    }));
  const names = lanes.map(({ name }) => name);
  const labelRem = Math.min(LABEL_REM.max, Math.max(LABEL_REM.min, ...names.map(textWidthRem)));
  const widthPx = PAGE_PX - Math.ceil(labelRem * REM_PX);
  const line = { bounds, widthPx };
  const { ticks, stepMs } = useTicks(line);
  const shapes = new Set([
    ...within(levels, bounds).map(({ value }) => levelShape(value)),
    ...lanes.flatMap(({ states }) => within(states, bounds).map(({ value }) => value.shape)),
    ...within(gaps, bounds).map(() => 'unknown' as const),
  ]);
  const hasLeader = within(leaders, bounds).some(({ value }) => value !== null && names.includes(value));
  const { Cluster } = useTerms('live');
  return (
    <PatternScope value="paper">
      <TrackTextures />
      <LegendEntries shapes={shapes} hasLeader={hasLeader} hasEvents={false} />
      <Row label="" widthPx={widthPx}>
        <Axis {...line} ticks={ticks} stepMs={stepMs} />
      </Row>
      <Row label={`${Cluster} status`} widthPx={widthPx}>
        <VerdictRow {...line} levels={levels} gaps={gaps} />
      </Row>
      <ShortNamesContext value={shortenNames(names, labelRem)}>
        {lanes.map((lane) => (
          <Row key={lane.name} label={lane.name} widthPx={widthPx}>
            <Grid {...line} ticks={ticks} firstMs={bounds.fromMs} />
            <StateTrack {...line} states={lane.states} events={[]} rowPx={HEAD_ROW_PX} />
            <Leadership {...line} leaders={leaders} rows={[lane]} rowPx={HEAD_ROW_PX} topPx={0} />
            <Gaps {...line} gaps={gaps} />
          </Row>
        ))}
      </ShortNamesContext>
    </PatternScope>
  );
}

/** Paper has no tooltip, so a name that is still too long wraps. */
const Row = ({ label, widthPx, children }: { label: string; widthPx: number; children: ReactNode }) => (
  <div style={{ width: PAGE_PX }} className="keep-together flex items-center">
    <span className="min-w-0 flex-1 pr-2 wrap-anywhere">
      <UntrustedText text={label} />
    </span>
    <div style={{ width: widthPx, height: HEAD_ROW_PX }} className="relative overflow-hidden">
      {children}
    </div>
  </div>
);
