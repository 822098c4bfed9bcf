import { type ReactNode, useState } from 'react';
import { levelSince } from '~domain/verdict/assess.ts';
import type { Reason, Verdict } from '~wire/verdict.ts';
import { SinceWhen } from '../../components/Timestamp.tsx';
import { Reasons } from '../../components/Reasons.tsx';
import { Sentence } from '../../components/Sentence.tsx';
import { StatusShape, TONES } from '../../components/StatusShape.tsx';
import { LEVEL_STYLES } from '../../lib/levels.ts';
import { Button } from '../../ui/Button.tsx';

/** Background tint strength for each level. */
const TINTS = {
  ok: '[--tint:4%]',
  degraded: '[--tint:8%]',
  critical: '[--tint:14%]',
  unknown: '[--tint:6%] hatched',
} as const;

/** Notices that would make the list of reasons longer than this are collapsed. Problems never are. */
const MAX_REASONS = 3;

type VerdictBandProps = { verdict: Verdict; nowMs: number; children?: ReactNode };

/** Shows the cluster verdict as the page headline, with `children` beside its status if there is room. */
export function VerdictBand({ verdict, nowMs, children }: VerdictBandProps) {
  const levelStyle = LEVEL_STYLES[verdict.level];
  const leading = verdict.reasons.find(({ text }) => verdict.sentence.startsWith(text));
  const reasons = verdict.reasons.filter((reason) => reason !== leading);
  return (
    <section
      aria-label="Verdict"
      className={`${TONES[levelStyle.shape]} ${TINTS[verdict.level]} tint-tone @container min-w-0 rounded-md border border-line border-l-[6px] border-l-(--glow) py-3 pr-5 pl-[0.9375rem] xl:flex-1`}
    >
      <div className="flex flex-col gap-x-10 gap-y-2 @5xl:flex-row">
        <div className="grid min-w-0 flex-1 grid-cols-[minmax(0,1fr)] content-start items-center gap-x-6 gap-y-1 @2xl:grid-cols-[auto_minmax(0,1fr)]">
          <p className="flex flex-wrap items-center gap-x-2.5">
            <StatusShape shape={levelStyle.shape} className="size-4" />
            <span className="font-semibold text-tone">{levelStyle.label}</span>
            <span className="text-sm text-soft">
              <SinceWhen of={levelSince(verdict)} nowMs={nowMs} />
            </span>
          </p>
          <h1 className="col-span-full line-clamp-5 max-w-[64ch] text-verdict font-medium tracking-[-0.012em] text-pretty">
            <Sentence
              text={leading?.text ?? verdict.sentence}
              members={(leading ?? verdict.reasons[0])?.members ?? []}
              subjects={leading?.subjects}
            />
          </h1>
          <p className="col-span-full text-pretty text-soft md:text-lg">{quorumDetail(verdict)}</p>
          <div className="empty:hidden @2xl:col-start-2 @2xl:row-start-1 @2xl:justify-self-end">
            {children}
          </div>
        </div>
        {reasons.length > 0 && <OtherReasons reasons={reasons} nowMs={nowMs} />}
      </div>
    </section>
  );
}

function OtherReasons({ reasons, nowMs }: { reasons: readonly Reason[]; nowMs: number }) {
  const [expanded, setExpanded] = useState(false);
  const problems = reasons.filter(({ level }) => level !== 'notice').length;
  // The button takes a line of its own.
  const kept = reasons.length <= MAX_REASONS ? reasons.length : Math.max(problems, MAX_REASONS - 1);
  const collapsible = reasons.length - kept;
  return (
    <div className="min-w-0 @5xl:w-120 @5xl:self-center @5xl:border-l @5xl:border-edge @5xl:pl-6">
      <Reasons reasons={expanded ? reasons : reasons.slice(0, kept)} nowMs={nowMs} className="gap-0.5" />
      {collapsible > 0 && (
        <Button
          look="link"
          aria-expanded={expanded}
          onClick={() => setExpanded(!expanded)}
          className="ml-6 min-h-6 text-sm"
        >
          {expanded ? 'Show fewer' : `Show ${collapsible} more ${collapsible === 1 ? 'notice' : 'notices'}`}
        </Button>
      )}
    </div>
  );
}

/** Returns the quorum sentence without the part that repeats the verdict. */
function quorumDetail({ reasons: [worst], quorum: { sentence } }: Verdict): string {
  return worst !== undefined && sentence.startsWith(worst.text)
    ? sentence.slice(worst.text.length)
    : sentence;
}
