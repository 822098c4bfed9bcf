import { useMemo } from 'react';
import { subjectsOf } from '~domain/summary/lead-up.ts';
import type { Incident } from '~wire/incident.ts';
import type { LeadUpRange } from '~wire/lead-up.ts';
import type { ReviewLane } from '~wire/review.ts';
import { TrackTextures } from '#web/core/components/lanes/Track.tsx';
import { enumParam, useParam } from '#web/core/url/param.ts';
import { textWidthRem } from '#web/lib/text/short-names.ts';
import { Choice } from '#web/ui/Choice.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { rangeOf } from '../incident-range.ts';
import type { LoadedReview } from '../useReview.ts';
import { ChangesRow } from './ChangesRow.tsx';
import { previewOf } from './lane-course.ts';
import { LaneLegend, LaneRows } from './LaneRows.tsx';
import { MomentLinks } from './MomentLinks.tsx';
import { MissingPlot, PlotRow } from './PlotRow.tsx';
import { isUnremarkable, nameOf, plotsOf } from './plots.ts';
import { ProjectLinks, PROJECT, lanesOfProject } from './ProjectLinks.tsx';
import { changesAt, figureAt, stateAt } from './readings.ts';
import { SharedAxis } from './SharedAxis.tsx';
import { useCourses } from './useCourses.ts';
import { useLeadUp } from './useLeadUp.ts';

const RANGES = ['fit', 'hour', 'day'] as const;
const RANGE = enumParam<LeadUpRange>('range', RANGES, { fit: 'fit', hour: '1h', day: '24h' });
const RANGE_LABELS = { fit: 'Auto', hour: '1 h', day: '24 h' };

/** The number of charts for each kind of subject. Their space is reserved while they load. */
const CHART_COUNTS = { cluster: 3, member: 3, instance: 2, pool: 1, network: 0 };
/** With more lanes and charts than this, the rows are lower. */
const MAX_ROOMY_ROWS = 8;
const NO_LANES: readonly ReviewLane[] = [];

const columnFor = (texts: readonly string[], minRem: number): string =>
  `${Math.max(minRem, ...texts.map((text) => textWidthRem(text) + 2))}rem`;

type ImpactPanelProps = { incident: Incident; review: LoadedReview; nowMs: number };

/** Shows what was down and what preceded it. The lanes and the charts load independently. */
export function ImpactPanel({
  incident,
  review: { data: review, error: reviewError },
  nowMs,
}: ImpactPanelProps) {
  const [range, setRange] = useParam(RANGE);
  const {
    bounds: loaded,
    query: { data, error, isPending, isPlaceholderData },
  } = useLeadUp(incident, range, nowMs);
  // The review can have a bar that began after the last step of the axis.
  const [fromMs, toMs] = [loaded.fromMs, Math.max(loaded.toMs, review?.toMs ?? loaded.toMs)];
  const bounds = useMemo(() => ({ fromMs, toMs }), [fromMs, toMs]);
  const lanes = review?.lanes ?? NO_LANES;
  const span = rangeOf(incident, toMs);
  const [project] = useParam(PROJECT);
  const listed = useMemo(() => (project === '' ? lanes : lanesOfProject(lanes, project)), [lanes, project]);
  const courses = useCourses(incident.cluster, listed, loaded, span.toMs);
  const all = useMemo(() => plotsOf(data?.charts ?? [], courses, bounds), [data, courses, bounds]);
  const flat = all.filter(isUnremarkable);
  const plots = all.filter((plot) => !flat.includes(plot));
  const changes = [
    ...(review?.earlierChanges ?? []),
    ...(review?.log ?? []).filter(({ parts }) => parts !== undefined),
    ...(review?.actions ?? []).map(({ startedAtMs, text }) => ({ atMs: startedAtMs, text })),
  ];
  const preview = previewOf(courses);
  const subjects = subjectsOf(incident);
  const kinds = new Set(subjects.map(({ kind }) => kind));
  const chartCount = [...kinds].reduce((sum, kind) => sum + CHART_COUNTS[kind], 0);
  const isDense = preview.length + chartCount > MAX_ROOMY_ROWS;
  const names = [...incident.problems, ...preview].flatMap(({ subject }) => [
    nameOf({ ...subject, member: null }),
    subject.member ?? '',
  ]);
  const tools = (
    <>
      <Choice
        label="Time before the incident"
        options={RANGES}
        labels={RANGE_LABELS}
        selected={range}
        onSelect={setRange}
        className="max-sm:ml-auto print:hidden"
      />
      <LaneLegend courses={courses} bounds={bounds} />
      <MomentLinks incident={incident} moments={review?.moments} bounds={bounds} />
    </>
  );
  return (
    <Panel title="Impact and lead-up" tools={tools}>
      <TrackTextures />
      {/* The steps of an open incident have these counts. */}
      {incident.endedAtMs !== null && <ProjectLinks lanes={lanes} />}
      <SharedAxis
        bounds={bounds}
        span={span}
        knownUntilMs={incident.endedAfterMs ?? span.toMs}
        marksMs={[
          ...changes.map(({ atMs }) => atMs),
          ...preview.flatMap(({ bars }) => bars.map((bar) => bar.fromMs)),
        ]}
        sizes={{
          '--names': columnFor(names, 13),
          '--notes': columnFor(
            preview.map(({ label }) => label),
            // The notes of a member's charts also name an instance.
            kinds.has('member') || kinds.has('cluster') ? 23 : 19,
          ),
          '--lane': isDense ? '1.5rem' : '1.8125rem',
          '--plot': isDense ? '3rem' : '3.625rem',
        }}
        readingsAt={(atMs) => [
          ...changesAt(changes, bounds, atMs),
          ...preview.map((course) => `${nameOf(course.subject)}: ${stateAt(course, atMs)}`),
          ...plots.flatMap(({ title, unit, lines }) =>
            lines.map(
              (line) => `${title}${lines.length > 1 ? ` (${line.name})` : ''}: ${figureAt(line, unit, atMs)}`,
            ),
          ),
        ]}
      >
        {(view) => (
          <>
            {review === undefined && reviewError === null && (
              <p
                style={{ height: `calc(${kinds.has('member') ? 4 : 2} * var(--lane))` }}
                className="late text-faint"
              >
                Loading the lanes…
              </p>
            )}
            {review && <LaneRows incident={incident} review={review} courses={courses} view={view} />}
            <ul aria-label="Lead-up" aria-busy={isPending || isPlaceholderData}>
              {review?.earlierChanges && (
                <ChangesRow
                  changes={changes}
                  hasHistory={review.moments?.beforeAtMs !== null}
                  hasOthers={review.otherChanges !== undefined}
                  view={view}
                />
              )}
              {plots.map((plot) => (
                <PlotRow
                  key={`${plot.metric} ${plot.title}`}
                  cluster={incident.cluster}
                  plot={plot}
                  subjects={subjects}
                  view={view}
                  isFirst={
                    plot === plots.find(({ lines }) => lines.some(({ onsetMs }) => onsetMs === undefined))
                  }
                />
              ))}
              {flat.length > 0 && (
                <MissingPlot title="Low and flat" reason={flat.map(({ title }) => title).join(', ')} />
              )}
              {isPending && chartCount > 0 && (
                <li
                  style={{ height: `calc(${chartCount} * var(--plot))` }}
                  className="late flex items-center text-faint"
                >
                  Loading the charts…
                </li>
              )}
              {error !== null && (
                <MissingPlot title="Charts" reason={`Could not be loaded: ${error.message}`} />
              )}
            </ul>
          </>
        )}
      </SharedAxis>
    </Panel>
  );
}
