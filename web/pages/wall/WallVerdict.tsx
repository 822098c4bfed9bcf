import { useLayoutEffect, useRef } from 'react';
import { type Dated, levelSince } from '~domain/assess.ts';
import { SinceWhen } from '../../components/Moment.tsx';
import { StatusShape, TONES } from '../../components/StatusShape.tsx';
import type { Board } from '../../components/useBoard.ts';
import { LEVEL_LOOKS } from '../../lib/levels.ts';
import { useHydrating } from '../../ui/Suspense.tsx';
import { keepUnits } from '../../lib/keep-units.ts';
import { FittingText } from './FittingText.tsx';
import { WallSentence } from './WallSentence.tsx';
import { holdsAll, largestFitting } from './fit.ts';
import { useWallDisplay } from './wall-display.ts';

const GROUNDS = {
  ok: 'tint-tone [--tint:6%]',
  degraded: 'tint-tone [--tint:14%]',
  critical: 'loud',
  unknown: 'tint-tone [--tint:6%]',
} as const;

/** The letters of the sentence, in percent of those that can just be read: what they may shrink to before words are lost. */
const SENTENCE = { shrunk: 20, least: 115, most: 400 } as const;

/** The same while nobody has measured what fits: so many letters at the most, and what they have room for. */
const UNMEASURED = [
  [42, 400],
  [95, 290],
  [180, 200],
  [Infinity, SENTENCE.least],
] as const;

/** As high as is usual; higher where its words need it. */
const USUAL = '27cqh';
const PAD = 'min(0.7em, 5cqw)';

/** As the overview says it; where the page itself has heard nothing, since when. */
function sinceOf({ view, verdict, stale }: Board): Dated {
  const since = levelSince(verdict);
  return since.sinceMs === null && stale ? { sinceMs: view.snapshot.parts.members.observedAtMs } : since;
}

/** The sentence, and what is said below it; null: it says the same. */
function wordsOf({ verdict, view }: Board): { sentence: string; below: string | null } {
  const { quorum } = verdict;
  const [worst, other, ...others] = verdict.reasons.filter((reason) => reason.level !== 'notice');
  // What there is one more of is named: nobody can ask a wall.
  const isEvacuating = verdict.reasons.some(({ code }) => code === 'evacuating');
  const names = worst !== undefined && other !== undefined && others.length === 0 && !isEvacuating;
  return {
    // There is always room for the beginning of the sentence.
    sentence: keepUnits(
      (view.snapshot.cluster.demo ? 'DEMO: ' : '') + (names ? worst.text : verdict.sentence),
    ),
    below: names ? other.text : quorum.sentence === verdict.sentence ? null : quorum.sentence,
  };
}

/** The answer, as large as its words allow. */
export function WallVerdict({ board }: { board: Board }) {
  const { verdict, view, stale, nowMs } = board;
  const look = LEVEL_LOOKS[verdict.level];
  const since = sinceOf(board);
  const { sentence, below } = wordsOf(board);
  const display = useWallDisplay();
  const hydrating = useHydrating();
  const guess = UNMEASURED.find(([letters]) => sentence.length <= letters)?.[1];
  const band = useRef<HTMLElement>(null);
  const title = useRef<HTMLHeadingElement>(null);
  const line = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    const { current: box } = band;
    const { current: heading } = title;
    if (box === null || heading === null) return;
    const fits = (percent: number): boolean => {
      heading.style.fontSize = `${percent}%`;
      return holdsAll(box);
    };
    // In its usual height, and in more where the sentence needs it; where there is not enough, what is below it goes first.
    if (line.current !== null) line.current.hidden = false;
    box.style.maxHeight = USUAL;
    const usual = fits(SENTENCE.least);
    if (!usual) box.style.maxHeight = '';
    if (!usual && !fits(SENTENCE.least) && line.current !== null) line.current.hidden = true;
    const [least, most] = usual ? [SENTENCE.least, SENTENCE.most] : [SENTENCE.shrunk, SENTENCE.least];
    largestFitting(least, most, fits);
  }, [sentence, below, since.sinceMs, stale, display, hydrating]);
  return (
    <section
      ref={band}
      aria-label="Verdict"
      style={{
        minHeight: USUAL,
        justifyContent: 'safe center',
        padding: PAD,
        paddingLeft: `calc(${PAD} + 0.5em)`,
      }}
      className={`flex flex-col gap-[0.35em] overflow-hidden ${TONES[look.shape]} ${GROUNDS[verdict.level]} border-l-[0.5em] border-l-(--glow)`}
    >
      <p
        style={{ fontSize: 'min(1em, 5.2cqw)', columnGap: '0.5em' }}
        className="flex shrink-0 flex-wrap items-center"
      >
        <StatusShape shape={look.shape} className="size-[1.25em]" />
        <span className="text-[1.3em] font-semibold text-tone">
          {stale ? 'No fresh data' : LEVEL_LOOKS[verdict.level].word}
        </span>
        <span className={`wall-since ${stale ? 'text-[1.2em] font-semibold text-ink' : 'text-soft'}`}>
          <SinceWhen of={since} nowMs={nowMs} />
        </span>
        <FittingText
          texts={[view.snapshot.cluster.name]}
          className="ml-auto max-w-full text-[1.2em] font-semibold"
        />
      </p>
      <h1
        ref={title}
        style={hydrating ? { fontSize: `${guess}%` } : undefined}
        className="shrink-0 leading-[1.15] font-medium tracking-[-0.012em] text-pretty"
      >
        <WallSentence text={sentence} />
      </h1>
      {below !== null && (
        <p ref={line} className={`shrink-0 ${verdict.level === 'ok' ? 'text-soft' : ''}`}>
          {below}
        </p>
      )}
    </section>
  );
}
