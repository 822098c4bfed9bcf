import type { Recording } from '~wire/history-point.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { SinceWhen } from '../time/Timestamp.tsx';
import { StatusShape } from '../StatusShape.tsx';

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
      <p className="text-soft">Live data is not affected. Recording resumes automatically.</p>
    </section>
  );
}
