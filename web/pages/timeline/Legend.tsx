import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { Track } from '../../components/lanes/Track.tsx';
import { statusBands } from '../../components/lanes/bands.ts';
import type { Bounds } from '../../lib/intervals.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { useTimelineView } from '../../url/period.ts';
import { BAR_STYLES, WARNING_BANDS } from './EventRows.tsx';
import { type LegendEntry, legendGroups } from './legend-groups.ts';
import type { TimelineData } from './timeline-data.ts';

const SWATCH_PX = 16;
const ROW_PX = 24;
const MIDDLE_PX = 10;
const BANDS = statusBands(ROW_PX);

/** Explains only the marks that are drawn within `bounds`. */
export function Legend({ timeline, bounds }: { timeline: TimelineData; bounds: Bounds }) {
  const { filter } = useTimelineView();
  const groups = legendGroups(timeline, bounds, filter);
  if (groups.length === 0) return null;
  return (
    <div role="group" aria-label="Legend" className="flex flex-wrap gap-x-8 text-sm text-soft">
      {groups.map(({ title, entries }) => (
        <div key={title} className="flex items-baseline gap-3">
          <span aria-hidden="true" className="shrink-0 leading-6 text-faint max-sm:w-16">
            {title}
          </span>
          <ul aria-label={title} className="flex min-w-0 flex-wrap gap-x-3 self-start">
            {entries.map((entry) => (
              <Entry key={`${entry.mark} ${entry.label}`} entry={entry} />
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}

export const StatusEntry = ({ shape, label }: { shape: StatusShapeKind; label: string }) => (
  <Entry entry={{ mark: 'band', shape, label }} />
);

const Entry = ({ entry }: { entry: LegendEntry }) => (
  <li className="flex h-6 items-center gap-1.5">
    {entry.mark === 'gap' ? (
      <span aria-hidden="true" className="hatched size-4 border-x border-dashed border-faint bg-unknown/10" />
    ) : (
      <svg aria-hidden="true" width={SWATCH_PX} height={2 * MIDDLE_PX} className="shrink-0">
        <Swatch entry={entry} />
      </svg>
    )}
    <UntrustedText text={entry.label} />
  </li>
);

const bar = (height: number, top = MIDDLE_PX - height / 2): string => `M0 ${top}h${SWATCH_PX}v${height}H0z`;

function Swatch({ entry }: { entry: LegendEntry }) {
  switch (entry.mark) {
    case 'band':
      return <Track pieces={new Map([[entry.shape, [{ x: 1, end: SWATCH_PX - 1 }]]])} bands={BANDS} />;
    case 'probe':
      return (
        <>
          <path d={bar(4, 4)} className="fill-edge" />
          {entry.shape === 'online' ? (
            <path d={bar(2, 12)} className="fill-online-mark" />
          ) : (
            <path
              d={bar(5, 11)}
              className={BAR_STYLES.find(({ shape }) => shape === entry.shape)?.className}
            />
          )}
        </>
      );
    case 'bar':
      return <path d={bar(6)} className={BAR_STYLES.find(({ shape }) => shape === entry.shape)?.className} />;
    case 'warning': {
      const band = WARNING_BANDS.find(({ shape }) => shape === entry.shape);
      return <path d={bar(band?.height ?? 0)} className={band?.className} />;
    }
    case 'leader':
      return <path d={`M4 6l4 4l-4 4l-4-4z${bar(1.5)}`} className="fill-ink" />;
    default:
      return <path d="M7 5h2v10h-2z" className="fill-soft" />;
  }
}
