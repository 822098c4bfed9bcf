import type { ReactNode } from 'react';
import { levelSince } from '~domain/assess.ts';
import type { Verdict } from '~wire/verdict.ts';
import { SinceWhen } from '../../components/Timestamp.tsx';
import { Reasons } from '../../components/Reasons.tsx';
import { Sentence } from '../../components/Sentence.tsx';
import { StatusShape, TONES } from '../../components/StatusShape.tsx';
import { LEVEL_STYLES } from '../../lib/levels.ts';

/** Background tint strength for each level. */
const TINTS = {
  ok: '[--tint:4%]',
  degraded: '[--tint:8%]',
  critical: '[--tint:14%]',
  unknown: '[--tint:6%] hatched',
} as const;

type VerdictBandProps = { verdict: Verdict; nowMs: number; children?: ReactNode };

/** Shows the cluster verdict as the page headline, with `children` below it. */
export function VerdictBand({ verdict, nowMs, children }: VerdictBandProps) {
  const levelStyle = LEVEL_STYLES[verdict.level];
  const leading = verdict.reasons.find(({ text }) => verdict.sentence.startsWith(text));
  const reasons = verdict.reasons.filter((reason) => reason !== leading);
  // The headline can be wider when there are no reasons next to it.
  const [columns, measure] =
    reasons.length === 0
      ? ['', 'max-w-[64ch]']
      : ['xl:grid-cols-[minmax(0,1fr)_minmax(0,30rem)]', 'max-w-[44ch]'];
  return (
    <section
      aria-label="Verdict"
      className={`${TONES[levelStyle.shape]} ${TINTS[verdict.level]} ${columns} tint-tone grid gap-x-10 gap-y-4 rounded-md border border-line border-l-[6px] border-l-(--glow) py-4 pr-5 pl-[0.9375rem] md:py-5`}
    >
      <div className="flex min-w-0 flex-col gap-1.5">
        <p className="flex flex-wrap items-center gap-x-2.5">
          <StatusShape shape={levelStyle.shape} className="size-4" />
          <span className="font-semibold text-tone">{levelStyle.label}</span>
          <span className="text-sm text-soft">
            <SinceWhen of={levelSince(verdict)} nowMs={nowMs} />
          </span>
        </p>
        <h1 className={`line-clamp-5 ${measure} text-verdict font-medium tracking-[-0.012em] text-pretty`}>
          <Sentence
            text={leading?.text ?? verdict.sentence}
            members={(leading ?? verdict.reasons[0])?.members ?? []}
            subjects={leading?.subjects}
          />
        </h1>
        <p className="mt-0.5 text-lg text-soft">{quorumDetail(verdict)}</p>
        {children}
      </div>
      <Reasons
        reasons={reasons}
        nowMs={nowMs}
        className="gap-2 self-center xl:border-l xl:border-edge xl:pl-6"
      />
    </section>
  );
}

/** Returns the quorum sentence without the part that repeats the verdict. */
function quorumDetail({ reasons: [worst], quorum: { sentence } }: Verdict): string {
  return worst !== undefined && sentence.startsWith(worst.text)
    ? sentence.slice(worst.text.length)
    : sentence;
}
