import type { ActionRun } from '~wire/action.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { progressPieces, runPieces } from '#web/lib/activity/action-run.ts';
import { Meter } from '#web/ui/Meter.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

const SHAPES = { running: null, done: 'online', failed: 'offline', unknown: 'unknown' } as const;

export function RunSummary({ run, nowMs }: { run: ActionRun; nowMs: number }) {
  const { state, progress, startedAtMs, endedAtMs } = run;
  const shape = SHAPES[state];
  return (
    <div className="flex min-w-0 flex-1 gap-2.5">
      {shape !== null && <StatusShape shape={shape} className="mt-[3px] size-3.5" />}
      <p className="flex min-w-0 flex-1 flex-wrap items-center gap-x-2.5 gap-y-1">
        <span className="w-full break-words">
          {[...runPieces(run), ...progressPieces(run)].map((piece, index) =>
            piece.name ? (
              <UntrustedText key={index} text={piece.text} className="inline-block max-w-full font-medium" />
            ) : (
              piece.text
            ),
          )}
        </span>
        {state === 'running' && progress !== null && progress.total > 0 && (
          <Meter share={progress.done / progress.total} className="min-w-24 flex-1" />
        )}
        <span className="text-sm text-faint">
          {endedAtMs === null ? 'since ' : 'ended at '}
          <Timestamp atMs={endedAtMs ?? startedAtMs} nowMs={nowMs} />
        </span>
      </p>
    </div>
  );
}
