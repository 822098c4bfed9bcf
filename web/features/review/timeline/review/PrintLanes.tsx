import type { ReactNode } from 'react';
import { isUnrecordedGap } from '~domain/verdict/recording-gap.ts';
import type { StatusHistory } from '~wire/series.ts';
import { kindLabel } from '../../../../core/components/lanes/kind-label.ts';
import { memberStates } from '../../../../core/components/lanes/lane-states.ts';
import { Leadership } from '../../../../core/components/lanes/Leadership.tsx';
import { wasMember } from '../../../../core/components/lanes/member-lanes.ts';
import { Grid } from '../../../../core/components/lanes/Overlays.tsx';
import { PatternScope, TrackTextures } from '../../../../core/components/lanes/Track.tsx';
import { compareNatural } from '../../../../lib/text/natural.ts';
import { type Bounds, endedAt } from '../../../../lib/time/intervals.ts';
import { UntrustedText } from '../../../../ui/UntrustedText.tsx';
import { Axis } from '../lanes/Axis.tsx';
import { Gaps } from '../lanes/Gaps.tsx';
import { HEAD_ROW_PX } from '../lanes/geometry.ts';
import { StateTrack } from '../lanes/StateTrack.tsx';
import { useTicks } from '../lanes/useTicks.ts';
import { VerdictRow } from '../lanes/VerdictRow.tsx';
import { buildHistory } from '../timeline-data.ts';

/** These two widths fill an A4 page between its margins at 96 px per inch. */
const LABEL_PX = 110;
const LINE_PX = 580;
const NO_FILTER = { member: '', text: '', kinds: [] };

/** Renders the lanes for printing. They are not virtualized and can span several pages. */
export function PrintLanes({ statusHistory, bounds }: { statusHistory: StatusHistory; bounds: Bounds }) {
  const line = { bounds, widthPx: LINE_PX };
  const { ticks, stepMs } = useTicks(line);
  const endMs = statusHistory.toMs;
  const sources = { changes: [], occurrences: [], problems: statusHistory.problems ?? [], live: null };
  const history = buildHistory(statusHistory, false, sources, NO_FILTER);
  const levels = endedAt(history.levels, 'unknown', endMs, endMs);
  const leaders = endedAt(history.leaders, null, endMs, endMs);
  const gaps = statusHistory.blind
    .filter(isUnrecordedGap)
    .map(({ fromMs, toMs, cause }) => ({ fromMs, toMs: toMs ?? endMs, value: cause }));
  return (
    <PatternScope value="paper">
      <TrackTextures />
      <Row label="">
        <Axis {...line} ticks={ticks} stepMs={stepMs} />
      </Row>
      <Row label="Cluster status">
        <VerdictRow {...line} levels={levels} gaps={gaps} />
      </Row>
      {Object.keys(statusHistory.members)
        .toSorted(compareNatural)
        .map((name) => history.laneOf(name))
        .filter((lane) => wasMember(lane, bounds))
        .map((row) => (
          <Row key={row.name} label={<UntrustedText text={row.name} />}>
            <Grid {...line} ticks={ticks} firstMs={bounds.fromMs} />
            <StateTrack
              {...line}
              states={memberStates(row, history.problemsOf(row.name), endMs, kindLabel)}
              events={[]}
              rowPx={HEAD_ROW_PX}
            />
            <Leadership {...line} leaders={leaders} rows={[row]} rowPx={HEAD_ROW_PX} topPx={0} />
            <Gaps {...line} gaps={gaps} />
          </Row>
        ))}
    </PatternScope>
  );
}

const Row = ({ label, children }: { label: ReactNode; children: ReactNode }) => (
  <div style={{ height: HEAD_ROW_PX }} className="keep-together flex">
    <span style={{ width: LABEL_PX }} className="one-line shrink-0 pr-2">
      {label}
    </span>
    <div style={{ width: LINE_PX }} className="relative overflow-hidden">
      {children}
    </div>
  </div>
);
