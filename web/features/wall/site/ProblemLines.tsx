import { formatDuration } from '~domain/text/duration.ts';
import type { Concern } from '~domain/verdict/attention.ts';
import type { ProblemSummary } from '~wire/briefing.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { styleOfProblem } from '#web/lib/status/cluster-style.ts';
import { describeHandling } from '#web/lib/status/handling.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { FittingText } from '../text/FittingText.tsx';
import type { WallSummary } from '../wall-summary.ts';
import { outageTitleOf, shortTitlesOf } from './problem-title.ts';

type SiteConcern = Concern<Pick<WallSummary, 'key' | 'name' | 'incident'>, ProblemSummary>;

type ProblemLinesProps = {
  concerns: readonly SiteConcern[];
  /** The problems that get no line. The last line counts them. */
  rest: { count: number; unhandled: number };
  /** Set if the problems are only the last known ones. */
  isPast: boolean;
};

/** Gives each problem one line, with its duration and its acknowledgment. */
export function ProblemLines({ concerns, rest, isPast }: ProblemLinesProps) {
  if (concerns.length + rest.count === 0) return null;
  const more = `${formatCount(rest.count)} more ${rest.count === 1 ? 'problem' : 'problems'}`;
  return (
    <ul aria-label="Other problems" className="site-stack shrink-0">
      {concerns.map((concern) => (
        <Line key={`${concern.cluster.key} ${concern.problem.key}`} {...concern} isPast={isPast} />
      ))}
      {rest.count > 0 && (
        <li className="site-box site-line text-[1em]">
          <span className="text-[1.2em] font-semibold">
            {rest.unhandled > 0 ? `${more}, ${formatCount(rest.unhandled)} not acknowledged` : more}
          </span>
        </li>
      )}
    </ul>
  );
}

function Line({ cluster, problem, isPast }: SiteConcern & { isPast: boolean }) {
  const nowMs = useNow();
  const { shape } = styleOfProblem(problem);
  const { title, sinceMs, witnessed, standing } = problem;
  const handling = describeHandling(problem, cluster.incident);
  const text = outageTitleOf(cluster.name, problem) ?? `${cluster.name}: ${title}`;
  const lastHad = standing.outage === 'unreachable' && standing.handling === null ? standing.instances : null;
  const sized = lastHad ? [`${text}, last had ${formatCount(lastHad)} running`] : [];
  return (
    <li
      className={`site-box site-line border-l-(--glow) ${TONES[isPast ? 'unknown' : shape]} ${standing.handling === null && !isPast ? 'tint-tone [--tint:12%]' : ''}`}
    >
      <StatusShape shape={shape} past={isPast} className="size-[1.1em]" />
      <FittingText
        texts={[...sized, text, ...shortTitlesOf(cluster.name, problem), cluster.name].map((each) =>
          isPast ? `Last known: ${each}` : each,
        )}
        className="text-[1.2em] font-semibold"
      />
      {sinceMs !== null && !isPast && (
        <span className="shrink-0 text-[1.2em] text-soft portrait:hidden">
          {formatDuration(nowMs - sinceMs)}
          {witnessed === false && '+'}
        </span>
      )}
      <FittingText
        texts={handling.length > 0 ? handling : ['Not acknowledged']}
        className={`w-0 min-w-[7.5em] flex-1 text-right! text-[1.2em] ${handling.length > 0 ? 'text-soft' : 'min-w-[9em]'}`}
      />
    </li>
  );
}
