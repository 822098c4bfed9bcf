import { type ReactNode, lazy, useLayoutEffect, useRef } from 'react';
import { formatDuration } from '~domain/text/duration.ts';
import { lookOf, toneOf } from '~domain/verdict/look.ts';
import type { Level } from '~wire/verdict.ts';
import { useAt } from '#web/core/url/at.tsx';
import { splitReferences } from '#web/lib/manual.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { DocLink } from '#web/ui/DocLink.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { Sentence } from '../Sentence.tsx';
import { StatusShape, TONES } from '../StatusShape.tsx';
import { SinceWhen } from '../time/Timestamp.tsx';
import { holdHeight } from './hold-height.ts';
import type { ProblemsProps } from './Problems.tsx';

/** A healthy cluster needs none of these. */
const load = () => import('./Problems.tsx');
const HeadlineButtons = lazy(async () => ({ default: (await load()).HeadlineButtons }));
const Problems = lazy(async () => ({ default: (await load()).Problems }));

type BandProps = ProblemsProps & {
  level: Level;
  /** Shown beside the headline. */
  tools?: ReactNode;
  /** Continues the line below the headline. */
  outlook?: ReactNode;
  /** A name that the headline does not link, because this is its page. Defaults to `member`. */
  unlinked?: string;
};

/** States what is down and what to do about it, at the top of the overview and of a member's page. */
export function Band(props: BandProps) {
  const { board, level, items, member, tools, evidence } = props;
  const [headline] = items;
  const band = useRef<HTMLElement>(null);
  // An incident can stay open for minutes after a recovery, which is too long to keep the space empty.
  const hasFault = level !== 'ok';
  // Maintenance has a hold of its own, so that a fault during it gives its space back.
  const isTroubled = hasFault || headline?.level !== 'ok';
  const at = useAt();
  const heldFor = isTroubled ? `${board.view.snapshot.cluster.key} ${member} ${at} ${hasFault}` : null;
  useLayoutEffect(() => (heldFor !== null && band.current ? holdHeight(band.current) : undefined), [heldFor]);
  if (headline === undefined) return null;
  const { title, detail, members, subjects, sinceMs, problems } = headline;
  const look = lookOf(level, board.look === 'unreachable');
  const { label, shape } = LEVEL_STYLES[look];
  const Heading = member === undefined ? 'h1' : 'h2';
  const names = { members, subjects, unlinked: props.unlinked ?? member };
  return (
    <section
      ref={band}
      aria-label="Verdict"
      className={`${TONES[shape]} ${look === 'unknown' ? 'hatched' : ''} ${toneOf(look) === 'critical' ? 'tint-tone [--tint:12%]' : 'bg-surface'} flex min-w-0 flex-col rounded-md border border-line border-l-4 border-l-(--glow) not-print:min-h-[min(var(--held),50svh)]`}
    >
      <div className="grid grid-cols-[minmax(0,1fr)_fit-content(50%)] items-start py-3.5 pr-5 pl-4 max-md:contents">
        <div className="min-w-0 max-md:px-4 max-md:py-3 md:contents">
          <Heading className="line-clamp-4 text-verdict font-medium tracking-[-0.012em] text-pretty">
            <Sentence text={title} {...names} />
          </Heading>
          {/* The padding leaves room for the link to the evidence. */}
          <p
            className={`order-1 col-span-2 text-pretty text-soft md:text-lg ${problems.length > 0 || evidence ? 'md:pr-44' : ''}`}
          >
            <StatusShape shape={shape} className="mr-1.5 inline size-3.5 align-[-0.06em]" />
            <span className="font-semibold text-tone">{label}</span>
            {sinceMs !== null && sinceMs <= board.nowMs && headline.level !== 'notice' && (
              <>
                {' · '}
                <SinceWhen of={headline} nowMs={board.nowMs} />{' '}
                <span className="whitespace-nowrap">({formatDuration(board.nowMs - sinceMs)})</span>
              </>
            )}
            {detail !== '' && ' · '}
            {splitReferences(detail).map((part, index) =>
              typeof part === 'string' ? (
                <Sentence key={index} text={part} {...names} />
              ) : (
                <DocLink key={index} page={part.target}>
                  Manual: {part.title}
                </DocLink>
              ),
            )}
            {props.outlook}
          </p>
        </div>
        <div className="flex min-w-0 flex-wrap items-center gap-x-3 gap-y-2 empty:hidden max-md:order-1 max-md:px-4 max-md:pb-3 md:justify-end md:pt-0.5 md:pl-3">
          {(problems.length > 0 || board.view.snapshot.incident !== undefined) && (
            <Suspense>
              <HeadlineButtons board={board} item={headline} member={member} />
            </Suspense>
          )}
          {/* These come last, so that the buttons of a fault do not push them aside. */}
          {tools}
        </div>
      </div>
      {(problems.length > 0 || items.length > 1 || evidence !== undefined) && (
        <Suspense>
          <Problems {...props} />
        </Suspense>
      )}
    </section>
  );
}
