import { useLayoutEffect, useRef } from 'react';
import { isFaultItem } from '~domain/briefing/statement.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { instanceCount } from '~domain/problems/phrases.ts';
import { type Start, SinceWhen } from '../../components/Timestamp.tsx';
import { StatusShape, TONES } from '../../components/StatusShape.tsx';
import type { ClusterDashboard } from '../../components/useDashboard.ts';
import { affectedLists } from '../../lib/affected-instances.ts';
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
function sinceOf({ view, briefing, stale }: ClusterDashboard): Start {
  const since = briefing[0] ?? { sinceMs: null };
  return since.sinceMs === null && stale ? { sinceMs: view.snapshot.parts.members.observedAtMs } : since;
}

/** Reports instances in error that do not affect the verdict, so that the banner agrees with the tiles. */
function instanceErrorNote({ verdict, view, nowMs, stale }: ClusterDashboard): string | null {
  if (verdict.reasons.some(({ code, level }) => code === 'instance-error' && level !== 'notice')) return null;
  const count = countInstancesInError(view.snapshot, nowMs, stale);
  return count === 0 ? null : `${instanceCount(count)} in error.`;
}

/** Shows the verdict at the largest font size that fits. */
export function WallVerdict({ board }: { board: ClusterDashboard }) {
  const { verdict, view, stale, nowMs } = board;
  const look = LEVEL_STYLES[verdict.level];
  const since = sinceOf(board);
  const [headline, ...others] = board.briefing;
  // The demo label goes first, where it is never clipped.
  const sentence = keepUnits((view.snapshot.cluster.demo ? 'DEMO: ' : '') + headline?.title);
  const below = [
    headline?.detail,
    ...others.filter(isFaultItem).map(({ title }) => `${title}.`),
    instanceErrorNote(board),
  ]
    .filter(Boolean)
    .join(' ');
  const [list] = affectedLists(headline?.instances ?? []);
  const affected =
    list && `${list.label}: ${list.instances.slice(0, MAX_AFFECTED_NAMES).map(qualifiedName).join(', ')}`;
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
  }, [sentence, below, affected, since.sinceMs, stale, display, hydrating]);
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
        {below !== '' && <p>{below}</p>}
        {affected && <FittingText texts={[affected]} className="wall-affected" />}
      </div>
    </section>
  );
}
