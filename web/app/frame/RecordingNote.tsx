import { UNCONFIRMED_CLOCK } from '~domain/problems/kinds/recording.ts';
import type { Recording } from '~wire/history-point.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { SinceWhen } from '#web/core/components/time/Timestamp.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

function RecordingAdvice({ recording: { reason, isDamaged, needsReindex } }: { recording: Recording }) {
  if (needsReindex)
    return (
      <>
        <DocLink page="store#damaged-index">Run REINDEX</DocLink> in PostgreSQL. Restore a backup only if that
        does not help.
      </>
    );
  if (reason === UNCONFIRMED_CLOCK)
    return (
      <>
        Correct the clock, or <DocLink page="store#clock-behind-the-history">confirm it</DocLink> if it is
        right.
      </>
    );
  if (!isDamaged) return 'Recording resumes automatically.';
  return (
    <>
      Stop Rollcall and <DocLink page="history#restore">restore a backup</DocLink>.
    </>
  );
}

/** Warns that history is not being recorded and shows the reason. */
export function RecordingNote({ recording, nowMs }: { recording: Recording; nowMs: number }) {
  const { sinceMs, reason } = recording;
  return (
    <section
      aria-label="Recording"
      className="tone-attention tint-tone flex flex-wrap items-center gap-x-3 gap-y-1 rounded-md border border-line border-l-[6px] border-l-(--glow) px-4 py-2.5"
    >
      <StatusShape shape="attention" className="size-4" />
      <p className="font-semibold">
        History is not being recorded <SinceWhen of={{ sinceMs }} nowMs={nowMs} />
        <UntrustedText prefix=": " text={reason} full />
      </p>
      <p className="text-soft">
        Live data is not affected. <RecordingAdvice recording={recording} />
      </p>
    </section>
  );
}
