import { useLayoutEffect, useRef } from 'react';
import { tally } from '~domain/account/instance-groups.ts';
import { keyOfGroup } from '~domain/account/topics.ts';
import { describeOtherProblems, instanceCount } from '~domain/problems/phrases.ts';
import { openProblems, reasonGroups } from '~domain/problems/reasons.ts';
import { type Situation, situationOf } from '~domain/problems/situation.ts';
import { type ReasonStart, levelSince } from '~domain/verdict/assess.ts';
import { SinceWhen } from '../../components/Timestamp.tsx';
import { StatusShape, TONES } from '../../components/StatusShape.tsx';
import type { ClusterDashboard } from '../../components/useDashboard.ts';
import { type Headline, headlineOf } from '../../lib/headline.ts';
import { formatInstant } from '../../lib/instant.ts';
import { LEVEL_STYLES } from '../../lib/levels.ts';
import { useHydrating } from '../../ui/Suspense.tsx';
import { keepUnits } from '../../lib/keep-units.ts';
import { useZone } from '../../url/display.tsx';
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

/** `count` is null if the headline states it. `labels` name the instances, from longest to shortest. */
function affectedLine({
  source,
  keys,
  affected,
}: Headline): { count: string | null; labels: string[] } | null {
  const { names, total } = tally(affected);
  if (total === 0) return null;
  // If only the daemon is down, the title says that the host is up instead of counting its instances.
  const isCounted =
    source === 'account' &&
    affected.every((group) => keys.has(keyOfGroup(group))) &&
    affected.some(({ state }) => state !== 'probably-running');
  const labels = names.slice(0, MAX_AFFECTED_NAMES).map((_, index) => {
    const rest = total - index - 1;
    return `${isCounted ? 'Affects ' : ''}${names.slice(0, index + 1).join(', ')}${rest > 0 ? `, +${rest}` : ''}`;
  });
  return {
    count: isCounted ? null : `${instanceCount(total)} affected`,
    labels: [...labels.toReversed(), ''],
  };
}

type BannerText = { sentence: string; below: string[] };

/** Viewers of a wall display cannot expand details, so whatever the title omits follows it. */
function outageText({ text, keys, members }: Headline, situation: Situation): BannerText {
  const unstated = reasonGroups(openProblems(situation), situation).filter(({ problems }) =>
    problems.some(({ key }) => !keys.has(key)),
  );
  const reasons = unstated.map(({ reason }) => reason);
  const others = reasons.filter(({ level }) => level !== 'notice');
  const evacuating = reasons.find(({ code, level }) => code === 'evacuating' && level === 'notice');
  return { sentence: text, below: [describeOtherProblems(members, others), evacuating?.text ?? ''] };
}

function verdictText({ verdict }: ClusterDashboard): BannerText {
  const [worst, other, ...others] = verdict.reasons.filter((reason) => reason.level !== 'notice');
  // If there is exactly one other problem, show its full text, because viewers of a wall display cannot
  // expand details.
  const isEvacuating = verdict.reasons.some(({ code }) => code === 'evacuating');
  const showBoth = worst !== undefined && other !== undefined && others.length === 0 && !isEvacuating;
  return showBoth ? { sentence: worst.text, below: [other.text] } : { sentence: verdict.sentence, below: [] };
}

/** Shows the verdict at the largest font size that fits. */
export function WallVerdict({ board }: { board: ClusterDashboard }) {
  const { verdict, view, stale, nowMs } = board;
  const look = LEVEL_STYLES[verdict.level];
  const since = sinceOf(board);
  const zone = useZone();
  const situation = situationOf(view.snapshot, nowMs, (atMs) => formatInstant(atMs, zone, nowMs));
  const headline = headlineOf(verdict, situation);
  const text = headline.source === 'account' ? outageText(headline, situation) : verdictText(board);
  // The demo label goes first, where it is never clipped.
  const sentence = keepUnits((view.snapshot.cluster.demo ? 'DEMO: ' : '') + text.sentence);
  const below = [...text.below, instanceErrorNote(board)].filter(Boolean).join(' ');
  const affected = stale ? null : affectedLine(headline);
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
  }, [sentence, below, affected?.count, since.sinceMs, stale, display, hydrating]);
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
        {affected !== null && (
          <p className="flex gap-[0.6em]">
            {affected.count !== null && <span className="font-semibold">{affected.count}</span>}{' '}
            <FittingText texts={affected.labels} className="wall-affected flex-1" />
          </p>
        )}
      </div>
    </section>
  );
}
