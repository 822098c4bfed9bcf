import { useLayoutEffect, useRef } from 'react';
import { instanceCount } from '~domain/problems/phrases.ts';
import { isOpenProblem } from '~domain/problems/record.ts';
import { type ReasonStart, levelSince } from '~domain/verdict/assess.ts';
import { SinceWhen } from '../../components/Timestamp.tsx';
import { StatusShape, TONES } from '../../components/StatusShape.tsx';
import type { ClusterDashboard } from '../../components/useDashboard.ts';
import { affectedBy } from '../../lib/affected-instances.ts';
import { LEVEL_STYLES } from '../../lib/levels.ts';
import { useHydrating } from '../../ui/Suspense.tsx';
import { keepUnits } from '../../lib/keep-units.ts';
import { FittingText } from './FittingText.tsx';
import { WallSentence } from './WallSentence.tsx';
import { contentFits, largestFitting } from './fit.ts';
import { useWallDisplay } from './wall-display.ts';
import { countInstancesInError } from './wall-members.ts';

const BACKGROUNDS = {
  ok: 'tint-tone [--tint:6%]',
  degraded: 'tint-tone [--tint:14%]',
  critical: 'loud',
  unknown: 'tint-tone [--tint:6%]',
} as const;

/**
 * Font sizes of the sentence, as a percentage of the smallest readable size. It shrinks below `min` only to
 * avoid clipping.
 */
const SENTENCE_SIZE = { fallback: 20, min: 115, max: 400 } as const;

/** Estimates used before the first measurement, as pairs of maximum sentence length and font size. */
const ESTIMATED_SIZES = [
  [42, 400],
  [95, 290],
  [180, 200],
  [Infinity, SENTENCE_SIZE.min],
] as const;

/** The banner grows beyond this height only if the text needs it. */
const DEFAULT_HEIGHT = '27cqh';
/** A longer cluster name is set smaller, so that it stays on the line of the status. */
const MAX_LARGE_NAME = 14;
const MAX_AFFECTED_NAMES = 12;
const PAD = 'min(0.7em, 5cqw)';

/**
 * Returns when the current status began. If that is unknown and the data is stale, returns the time of the
 * last member list.
 */
function sinceOf({ view, verdict, stale }: ClusterDashboard): ReasonStart {
  const since = levelSince(verdict);
  return since.sinceMs === null && stale ? { sinceMs: view.snapshot.parts.members.observedAtMs } : since;
}

/** Reports instances in error that do not affect the verdict, so that the banner agrees with the tiles. */
function instanceErrorNote({ verdict, view, nowMs, stale }: ClusterDashboard): string | null {
  if (verdict.reasons.some(({ code, level }) => code === 'instance-error' && level !== 'notice')) return null;
  const count = countInstancesInError(view.snapshot, nowMs, stale);
  return count === 0 ? null : `${instanceCount(count)} in error.`;
}

/** Returns the instances that outages affect, with labels from longest to shortest. */
function affectedInstances({ view, stale }: ClusterDashboard): { count: number; labels: string[] } {
  const open = stale ? [] : (view.snapshot.problems ?? []).filter(isOpenProblem);
  const workloads = open.filter(({ code }) => code === 'workload-down');
  const affected = workloads.map((each) => affectedBy(each, view.snapshot.members));
  const count = affected.reduce((sum, each) => sum + each.count, 0);
  const names = affected.flatMap((each) => each.names).slice(0, MAX_AFFECTED_NAMES);
  const labels = names.map(
    (_, index) => names.slice(0, index + 1).join(', ') + (index + 1 < count ? `, +${count - index - 1}` : ''),
  );
  return { count, labels: [...labels.toReversed(), ''] };
}

function verdictText({ verdict, view }: ClusterDashboard): { sentence: string; below: string | null } {
  const [worst, other, ...others] = verdict.reasons.filter((reason) => reason.level !== 'notice');
  // If there is exactly one other problem, show its full text, because viewers of a wall display cannot
  // expand details.
  const isEvacuating = verdict.reasons.some(({ code }) => code === 'evacuating');
  const showBoth = worst !== undefined && other !== undefined && others.length === 0 && !isEvacuating;
  return {
    // The demo label goes first, where it is never clipped.
    sentence: keepUnits(
      (view.snapshot.cluster.demo ? 'DEMO: ' : '') + (showBoth ? worst.text : verdict.sentence),
    ),
    below: showBoth ? other.text : null,
  };
}

/** Shows the verdict at the largest font size that fits. */
export function WallVerdict({ board }: { board: ClusterDashboard }) {
  const { verdict, view, stale, nowMs } = board;
  const look = LEVEL_STYLES[verdict.level];
  const since = sinceOf(board);
  const { sentence, below: detail } = verdictText(board);
  const below = [detail, instanceErrorNote(board)].filter((text) => text !== null).join(' ');
  const affected = affectedInstances(board);
  const { name } = view.snapshot.cluster;
  const display = useWallDisplay();
  const hydrating = useHydrating();
  const guess = ESTIMATED_SIZES.find(([maxLength]) => sentence.length <= maxLength)?.[1];
  const banner = useRef<HTMLElement>(null);
  const title = useRef<HTMLHeadingElement>(null);
  const line = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const { current: box } = banner;
    const { current: heading } = title;
    if (box === null || heading === null) return;
    const fits = (percent: number): boolean => {
      heading.style.fontSize = `${percent}%`;
      return contentFits(box);
    };
    // Try the default height first, then let the banner grow. If the sentence still does not fit, hide the
    // line below it before shrinking the font.
    if (line.current !== null) line.current.hidden = false;
    box.style.maxHeight = DEFAULT_HEIGHT;
    const fitsDefault = fits(SENTENCE_SIZE.min);
    if (!fitsDefault) box.style.maxHeight = '';
    if (!fitsDefault && !fits(SENTENCE_SIZE.min) && line.current !== null) line.current.hidden = true;
    const [min, max] = fitsDefault
      ? [SENTENCE_SIZE.min, SENTENCE_SIZE.max]
      : [SENTENCE_SIZE.fallback, SENTENCE_SIZE.min];
    largestFitting(min, max, fits);
  }, [sentence, below, affected.count, since.sinceMs, stale, display, hydrating]);
  return (
    <section
      ref={banner}
      aria-label="Verdict"
      style={{
        minHeight: DEFAULT_HEIGHT,
        justifyContent: 'safe center',
        padding: PAD,
        paddingLeft: `calc(${PAD} + 0.5em)`,
      }}
      className={`flex flex-col gap-[0.35em] overflow-hidden ${TONES[look.shape]} ${BACKGROUNDS[verdict.level]} border-l-[0.5em] border-l-(--glow)`}
    >
      <p
        style={{ fontSize: 'min(1em, 5.2cqw)', columnGap: '0.5em' }}
        className="flex shrink-0 flex-wrap items-center"
      >
        <StatusShape shape={look.shape} className="size-[1.25em]" />
        <span className="text-[1.3em] font-semibold text-tone">
          {stale ? 'No fresh data' : LEVEL_STYLES[verdict.level].label}
        </span>
        <span className={`wall-since text-[1.2em] ${stale ? 'font-semibold text-ink' : ''}`}>
          <SinceWhen of={since} nowMs={nowMs} />
        </span>
        <FittingText
          texts={[name]}
          className={`ml-auto max-w-full font-semibold ${name.length <= MAX_LARGE_NAME ? 'text-[1.8em] leading-[1.15]' : 'text-[1.2em]'}`}
        />
      </p>
      <h1
        ref={title}
        style={hydrating ? { fontSize: `${guess}%` } : undefined}
        className="shrink-0 leading-[1.15] font-medium tracking-[-0.012em] text-pretty"
      >
        <WallSentence text={sentence} />
      </h1>
      <div ref={line} className="wall-detail shrink-0 empty:hidden">
        {affected.count > 0 && (
          <p className="flex gap-[0.6em]">
            <span className="font-semibold">{instanceCount(affected.count)} affected</span>{' '}
            <FittingText texts={affected.labels} className="wall-affected flex-1" />
          </p>
        )}
        {below !== '' && <p>{below}</p>}
      </div>
    </section>
  );
}
