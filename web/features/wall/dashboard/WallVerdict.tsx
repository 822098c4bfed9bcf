import { isFaultItem } from '~domain/briefing/statement.ts';
import { shapeOf } from '~domain/members/member-status.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { FittingText } from '../text/FittingText.tsx';
import { WallSentence } from '../text/WallSentence.tsx';

/** A longer title is set smaller, to leave the tiles their room. */
const MAX_LARGE_TITLE = 36;

type WallVerdictProps = { board: ClusterDashboard; headline: BriefingItem };

/** States the verdict while nothing is broken. Planned maintenance has its own color. */
export function WallVerdict({ board: { view, verdict, briefing }, headline }: WallVerdictProps) {
  const { name, demo } = view.snapshot.cluster;
  const { label, shape } = LEVEL_STYLES[verdict.level];
  const isPlanned =
    headline.level === 'notice' ||
    view.snapshot.members.some(({ status }) => shapeOf(status) === 'evacuated');
  // Maintenance can cause a fault, such as the loss of a database vote.
  const faults = briefing.filter(isFaultItem).map(({ title }) => `${title}.`);
  const size =
    headline.title.length > MAX_LARGE_TITLE
      ? 'text-[length:clamp(1.2em,min(3cqw,4.6cqh),2em)]'
      : 'text-[length:clamp(1.4em,min(6.4cqw,8.2cqh),3.6em)]';
  return (
    <section
      aria-label="Verdict"
      className={`wall-small shrink-0 rounded-md px-[0.7em] py-[0.4em] ${isPlanned ? 'tone-evacuated tint-tone border-2 border-(--glow) [--tint:14%]' : `${TONES[shape]} border border-l-[0.5em] border-line border-l-(--glow) bg-surface`}`}
    >
      <div className="flex flex-wrap items-baseline justify-between gap-x-[1em]">
        <h1 className={`${size} wrap-anywhere leading-[1.25] font-semibold`}>
          <WallSentence text={`${demo ? 'DEMO: ' : ''}${headline.title}`} />
        </h1>
        <p
          className={`flex min-w-0 items-baseline gap-[0.35em] text-[length:clamp(1em,4cqw,1.5em)] ${TONES[shape]}`}
        >
          <FittingText texts={[name]} />
          <StatusShape shape={shape} className="size-[0.8em] self-center" />
          <span className="shrink-0 font-semibold text-tone">{label}</span>
        </p>
      </div>
      <p className="line-clamp-4 text-[length:clamp(1em,2cqw,1.15em)] text-soft empty:hidden">
        <WallSentence text={[...faults, headline.detail].join(' ').trim()} />
      </p>
    </section>
  );
}
