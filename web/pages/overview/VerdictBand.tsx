import type { ReactNode } from 'react';
import { DATABASE_STOPPED, votersReachable } from '~domain/database/quorum.ts';
import { DATABASE_KEY } from '~domain/problems/record.ts';
import { levelSince } from '~domain/verdict/assess.ts';
import type { Verdict } from '~wire/verdict.ts';
import { SinceWhen } from '../../components/Timestamp.tsx';
import { Sentence } from '../../components/Sentence.tsx';
import { StatusShape, TONES } from '../../components/StatusShape.tsx';
import type { Headline } from '../../lib/headline.ts';
import { LEVEL_STYLES } from '../../lib/levels.ts';

/** Background tint strength for each level. */
const TINTS = {
  ok: '[--tint:4%]',
  degraded: '[--tint:8%]',
  critical: '[--tint:14%]',
  unknown: '[--tint:6%] hatched',
} as const;

type VerdictBandProps = {
  verdict: Verdict;
  headline: Headline;
  nowMs: number;
  aside?: ReactNode;
  children?: ReactNode;
};

/** Shows the cluster verdict as the page headline, with `children` beside its status if there is room. */
export function VerdictBand({ verdict, headline, nowMs, aside, children }: VerdictBandProps) {
  const levelStyle = LEVEL_STYLES[verdict.level];
  return (
    <section
      aria-label="Verdict"
      className={`${TONES[levelStyle.shape]} ${TINTS[verdict.level]} tint-tone @container min-w-0 rounded-md border border-line border-l-[6px] border-l-(--glow) py-3 pr-5 pl-[0.9375rem] xl:flex-1`}
    >
      <div className="flex flex-col gap-x-10 gap-y-2 @5xl:flex-row">
        <div className="grid min-w-0 flex-1 grid-cols-[minmax(0,1fr)] content-start items-center gap-x-6 gap-y-1 @lg:grid-cols-[auto_minmax(0,1fr)]">
          <p className="flex flex-wrap items-center gap-x-2.5">
            <StatusShape shape={levelStyle.shape} className="size-4" />
            <span className="font-semibold text-tone">{levelStyle.label}</span>
            <span className="text-sm text-soft">
              <SinceWhen of={levelSince(verdict)} nowMs={nowMs} />
            </span>
          </p>
          <h1 className="col-span-full line-clamp-5 max-w-[64ch] text-verdict font-medium tracking-[-0.012em] text-pretty">
            <Sentence text={headline.text} members={headline.members} subjects={headline.subjects} />
          </h1>
          <p className="col-span-full text-pretty text-soft md:text-lg">{quorumDetail(verdict, headline)}</p>
          <div className="empty:hidden @lg:col-start-2 @lg:row-start-1 @lg:justify-self-end">{children}</div>
        </div>
        {aside}
      </div>
    </section>
  );
}

/** Describes the quorum without repeating the headline. */
function quorumDetail({ quorum }: Verdict, { source, keys }: Headline): string {
  if (quorum.state !== 'lost' || !keys.has(DATABASE_KEY)) return quorum.sentence;
  // The verdict counts the voters itself.
  if (source === 'verdict') return DATABASE_STOPPED;
  return `${votersReachable(quorum)}, ${quorum.needed} needed. ${DATABASE_STOPPED}`;
}
