import { type SVGProps, memo } from 'react';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { RANK_LABELS, basisSuffix, formatFigure, formatTopFigures } from '~domain/summary/lead-up-figures.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { ProblemSubject } from '~wire/incident.ts';
import type { FigureBasis } from '~wire/lead-up.ts';
import { LIMIT, LINE_STYLES } from '#web/core/components/charts/chart-data.ts';
import { useDisplay, useZone } from '#web/core/url/display.tsx';
import { pagePaths } from '#web/core/url/paths.ts';
import { shortenNames } from '#web/lib/text/short-names.ts';
import { formatInstant } from '#web/lib/time/instant.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { ShortNamesContext, UntrustedText } from '#web/ui/UntrustedText.tsx';
import { AxisRow, type AxisView, Reading } from './AxisRow.tsx';
import { PLOT_SIZE, type Plot, type PlotLine, describeSteps, linesWithInstance, pathsOf } from './plots.ts';
import { figureAt } from './readings.ts';

const NAME_REM = 8.5;
/** A share from here on is emphasized. */
const HIGH_SHARE = 0.9;
/** A member's tab opens this long after the onset, because its instances can show a rise later than the member. */
const AFTERMATH_MS = 15 * MINUTE_MS;
/** It covers the aftermath. A longer range can reach hourly means, which would not show the figure in the text. */
const TAB_RANGE = '1h';

/** Without a line, returns the stroke of a limit. */
function strokeOf(line?: PlotLine): SVGProps<SVGPathElement> {
  const { color, dash } = (line && LINE_STYLES[line.style]) ?? LIMIT;
  return { stroke: `var(${color})`, strokeDasharray: dash?.join(' '), strokeWidth: 1.5, fill: 'none' };
}

/** The first chart says which time the figures of all of them cover. */
type PlotRowProps = {
  cluster: string;
  plot: Plot;
  view: AxisView;
  subjects: readonly ProblemSubject[];
  isFirst: boolean;
};

export function PlotRow({ cluster, plot, view: { bounds, cursorMs }, subjects, isFirst }: PlotRowProps) {
  const { title, unit, lines, missing = 'No data in this range.' } = plot;
  const zone = useZone();
  if (lines.length === 0) return <MissingPlot title={title} reason={missing} />;
  // The title names only a single subject. Of several, just one may have data.
  const isShared = subjects.filter(({ kind }) => kind === lines[0]?.subject.kind).length !== 1;
  const { label: step, basis: drawnBasis } = describeSteps(plot, bounds);
  const suffix = isFirst ? ` before${isShared ? '' : ' the incident'}` : '';
  const named = linesWithInstance(lines);
  const name = (
    <p className="text-soft">
      <UntrustedText text={title} />{' '}
      {step !== null && <span className="text-sm whitespace-nowrap text-faint sm:block">{step}</span>}
    </p>
  );
  const note = (
    <ShortNamesContext
      value={shortenNames(
        lines.map((line) => line.name),
        NAME_REM,
      )}
    >
      <div
        className={
          isShared
            ? 'grid grid-cols-[auto_auto_1fr] items-center gap-x-2 py-1 text-sm max-sm:min-w-60'
            : undefined
        }
      >
        {lines.map((line) => (
          <div key={line.name} className="contents">
            {isShared && (
              <>
                <svg aria-hidden="true" width="22" height="4">
                  <path d="M0 2H22" {...strokeOf(line)} />
                </svg>
                <UntrustedText text={line.name} className="text-left" />
              </>
            )}
            <Reading text={cursorMs === null ? null : figureAt(line, unit, cursorMs)}>
              <Figures
                line={line}
                unit={unit}
                basis={line.beforeBasis === drawnBasis ? undefined : line.beforeBasis}
                suffix={
                  line.onsetMs === undefined
                    ? suffix
                    : ` before ${formatInstant(line.onsetMs, zone, bounds.toMs)}`
                }
              />
            </Reading>
            {named.includes(line) && <TopNote cluster={cluster} line={line} bounds={bounds} />}
            <LimitNote line={line} />
          </div>
        ))}
      </div>
    </ShortNamesContext>
  );
  return (
    <AxisRow name={name} note={note}>
      <Drawing plot={plot} bounds={bounds} />
    </AxisRow>
  );
}

export const MissingPlot = ({ title, reason }: { title: string; reason: string }) => (
  <li className="axis-row">
    <UntrustedText text={title} className="text-soft" />
    <UntrustedText text={reason} className="col-span-2 cursor-auto! p-0! text-left! text-faint" />
  </li>
);

type TopNoteProps = {
  cluster: string;
  line: Pick<PlotLine, 'subject' | 'topInstance' | 'topVolume'>;
  bounds: Bounds;
};

export function TopNote({ cluster, line: { subject, topInstance, topVolume }, bounds }: TopNoteProps) {
  const display = useDisplay();
  const top = topInstance ?? topVolume;
  if (top === undefined) return null;
  const paths = pagePaths(display, top.atMs);
  const path = paths.instance(cluster, top.project, top.name);
  const tab = subject.kind === 'pool' ? 'storage' : 'usage';
  const member = subject.member ?? top.member ?? null;
  return (
    <p className="col-start-2 -col-end-1 wrap-anywhere">
      {RANK_LABELS[top.rank]}:{' '}
      {topVolume ? (
        <UntrustedText prefix="volume " text={qualifiedName(top)} />
      ) : (
        <TextLink look="inline" to={path}>
          <UntrustedText text={qualifiedName(top)} />
        </TextLink>
      )}
      , <span className="whitespace-nowrap">{formatTopFigures(top)}</span>
      {member !== null && (
        <>
          {' · '}
          <TextLink
            look="inline"
            to={paths
              .at(Math.min(bounds.toMs, top.atMs + AFTERMATH_MS))
              .member(cluster, member, tab, TAB_RANGE, top.atMs)}
            className="whitespace-nowrap"
          >
            Show {tab}
          </TextLink>
        </>
      )}
    </p>
  );
}

/** The legend of the dashed line. It has every limit of the range, because a lowered one is often raised again. */
function LimitNote({ line: { limitSamples } }: { line: PlotLine }) {
  const limits = limitSamples
    .filter(({ value }, index) => value !== limitSamples[index - 1]?.value)
    .map(({ value }) => formatFigure(value, 'bytes'));
  if (limits.length === 0) return null;
  return (
    <p className="col-start-2 -col-end-1">
      <svg aria-hidden="true" width="22" height="4" className="mr-1.5 inline-block">
        <path d="M0 2H22" {...strokeOf()} />
      </svg>
      Limit: {limits.join(', then ')}
    </p>
  );
}

/** `basis` is omitted if the name of the row says it already. */
type FiguresProps = { line: PlotLine; unit: Plot['unit']; basis: FigureBasis | undefined; suffix: string };

function Figures({ line: { before }, unit, basis, suffix }: FiguresProps) {
  if (before === null) return 'Too few values';
  const [first, last] = [formatFigure(before.first, unit), formatFigure(before.last, unit)];
  const isHigh = unit === 'share' && before.last >= HIGH_SHARE;
  return (
    <>
      {first !== last && `${first} to `}
      {isHigh ? <strong className="font-semibold text-attention">{last}</strong> : last}
      {basisSuffix(basis, first !== last)}
      {suffix}
    </>
  );
}

const Drawing = memo(function Drawing({
  plot: { title, unit, lines, top },
  bounds,
}: {
  plot: Plot;
  bounds: Bounds;
}) {
  return (
    <svg
      role="img"
      aria-label={`${title}, on a scale from 0 to ${formatFigure(top, unit)}`}
      viewBox={`0 0 ${PLOT_SIZE} ${PLOT_SIZE}`}
      preserveAspectRatio="none"
      strokeLinejoin="round"
      className="h-(--plot) w-full overflow-visible py-1.5 **:[vector-effect:non-scaling-stroke]"
    >
      <path d={`M0 ${PLOT_SIZE}H${PLOT_SIZE}`} className="stroke-line" />
      {lines.map((each) => {
        const { line, area } = pathsOf(each, top, bounds);
        return (
          <g key={each.name}>
            <path d={area} className={lines.length === 1 ? 'fill-accent/10' : 'fill-accent/4'} />
            {each.limitSamples.length > 0 && (
              <path
                d={pathsOf({ samples: each.limitSamples, stepMs: Infinity }, top, bounds).line}
                {...strokeOf()}
              />
            )}
            <path d={line} {...strokeOf(each)} />
          </g>
        );
      })}
    </svg>
  );
});
