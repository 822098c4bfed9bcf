import { qualifiedName } from '~domain/instances/instance-name.ts';
import { subjectKey } from '~domain/summary/lead-up.ts';
import type { Incident, ProblemSubject } from '~wire/incident.ts';
import type { ReviewResponse } from '~wire/review.ts';
import { minWidthPx, statusBands } from '#web/core/components/lanes/bands.ts';
import { Track } from '#web/core/components/lanes/Track.tsx';
import { useDisplay } from '#web/core/url/display.tsx';
import { useParam } from '#web/core/url/param.ts';
import { type PagePaths, pagePaths } from '#web/core/url/paths.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { type Bounds, toSegments, within } from '#web/lib/time/intervals.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { Rows } from '../Rows.tsx';
import { AxisRow, type AxisView, Reading } from './AxisRow.tsx';
import { SHAPE_LABELS, momentOf, previewOf } from './lane-course.ts';
import { PROJECT } from './ProjectLinks.tsx';
import { stateAt } from './readings.ts';
import type { Course } from './useCourses.ts';

const BANDS = statusBands(25);
/** Centers the bands, which leave room below them for the timeline's events. */
const TRACK_PX = 21;
const SWATCH_PX = 16;

function pathOf(
  { kind, name, project = 'default', member }: ProblemSubject,
  cluster: string,
  paths: PagePaths,
): string {
  if (kind === 'instance' && name !== null) return paths.instance(cluster, project, name);
  return member === null
    ? paths.cluster(cluster)
    : paths.member(cluster, member, kind === 'pool' ? 'storage' : 'overview');
}

function labelOf({ kind, name, project = 'default' }: ProblemSubject): string {
  if (name === null) return 'Overall';
  return `${qualifiedName({ project, name })}${kind === 'pool' || kind === 'network' ? ` (${kind})` : ''}`;
}

type LaneRowsProps = {
  incident: Incident;
  review: ReviewResponse;
  courses: readonly Course[];
  view: AxisView;
};

export function LaneRows({ incident, review, courses, view: { bounds, widthPx, cursorMs } }: LaneRowsProps) {
  const display = useDisplay();
  const [project] = useParam(PROJECT);
  const members = new Set(
    courses.flatMap(({ subject }) => (subject.kind === 'member' ? [subject.name] : [])),
  );
  return (
    <Rows
      label="Impact"
      items={courses}
      preview={project === '' ? previewOf(courses) : courses}
      footerClassName="leading-6"
    >
      {(course) => {
        const { subject, label, states } = course;
        const isHosted = subject.kind !== 'member' && subject.kind !== 'cluster';
        const isNested = isHosted && members.has(subject.member);
        const name = (
          <p className={`flex flex-wrap items-baseline gap-x-2 ${isNested ? 'pl-4' : ''}`}>
            <TextLink
              to={pathOf(subject, incident.cluster, pagePaths(display, momentOf(course, incident, review)))}
              look="subtle"
              className={`min-w-6 py-0.5 ${isNested ? '' : 'font-semibold'}`}
            >
              <UntrustedText text={labelOf(subject)} />
            </TextLink>
            {isHosted && !isNested && <UntrustedText text={subject.member} className="text-sm text-soft" />}
          </p>
        );
        const note = (
          <Reading text={cursorMs === null ? null : stateAt(course, cursorMs)}>
            <UntrustedText text={keepUnits(label)} />
          </Reading>
        );
        return (
          <AxisRow key={subjectKey(subject)} name={name} note={note}>
            <svg
              aria-hidden="true"
              width="100%"
              height={TRACK_PX}
              viewBox={`0 0 ${widthPx} ${TRACK_PX}`}
              preserveAspectRatio="none"
            >
              <path d={`M0 ${TRACK_PX / 2}H${widthPx}`} className="stroke-line" />
              <Track
                pieces={toSegments(states, ({ shape }) => shape, minWidthPx, bounds, widthPx)}
                bands={BANDS}
              />
            </svg>
          </AxisRow>
        );
      }}
    </Rows>
  );
}

/** Names the bars that are drawn. Downtime alone needs no legend. */
export function LaneLegend({ courses, bounds }: { courses: readonly Course[]; bounds: Bounds }) {
  const drawn = new Set(
    courses.flatMap(({ states }) => within(states, bounds).map(({ value }) => value.shape)),
  );
  const shapes = (['offline', 'attention', 'evacuated', 'unknown'] as const).filter((each) =>
    drawn.has(each),
  );
  if (shapes.every((shape) => shape === 'offline')) return null;
  return (
    <p aria-hidden="true" className="flex flex-wrap gap-x-3 text-sm text-soft max-md:order-last">
      {shapes.map((shape) => (
        <span key={shape} className="flex items-center gap-1.5">
          <svg width={SWATCH_PX} height={TRACK_PX}>
            <Track pieces={new Map([[shape, [{ x: 0, end: SWATCH_PX }]]])} bands={BANDS} />
          </svg>
          {SHAPE_LABELS[shape]}
        </span>
      ))}
    </p>
  );
}
