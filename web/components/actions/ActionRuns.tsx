import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { runPieces } from '../../lib/action-run.ts';
import { Button } from '../../ui/Button.tsx';
import { RunFailure } from './runs/RunFailure.tsx';
import { RunSummary } from './runs/RunSummary.tsx';
import { useDismissedRuns } from './runs/useDismissedRuns.ts';

/** Running and recently ended actions, shown to every user. The panel is sticky, so it does not shift the page. */
export function ActionRuns({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) {
  const { dismissed, dismiss } = useDismissedRuns();
  const runs = (snapshot.actions ?? []).filter(({ id }) => !dismissed.includes(id));
  if (runs.length === 0) return null;
  return (
    <section
      aria-label="Actions"
      className="action-runs panel sticky bottom-3 z-10 max-h-[50dvh] shrink-0 overflow-y-auto rounded-md border border-edge bg-surface px-5 py-2.5 shadow-[0_0_20px_rgb(0_0_0/0.22)] max-md:bottom-16"
    >
      {/* This live region omits progress updates, so that screen readers announce only the start and end
          of an action. */}
      <p role="status" className="sr-only">
        {runs.map(
          (run) =>
            `${runPieces(run)
              .map(({ text }) => text)
              .join('')}. `,
        )}
      </p>
      <ul className="flex flex-col gap-1.5">
        {runs.map((run) => (
          <li key={run.id}>
            {run.state === 'failed' || run.state === 'unknown' ? (
              <>
                <div className="flex items-start justify-between gap-3">
                  <RunSummary run={run} nowMs={nowMs} />
                  <Button look="small" onClick={() => dismiss(run.id)} className="shrink-0">
                    Dismiss
                  </Button>
                </div>
                <RunFailure run={run} />
              </>
            ) : (
              <RunSummary run={run} nowMs={nowMs} />
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
