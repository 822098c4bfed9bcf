import { useState } from 'react';
import type { ActionRun } from '~wire/action.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { runPieces } from '#web/lib/activity/action-run.ts';
import { Button } from '#web/ui/Button.tsx';
import { ToastPanel } from '#web/ui/ToastPanel.tsx';
import { separateActions } from './runs/maintenance-actions.ts';
import { RunFailure } from './runs/RunFailure.tsx';
import { RunSummary } from './runs/RunSummary.tsx';
import { useDismissedRuns } from './runs/useDismissedRuns.ts';

const STATES = ['failed', 'unknown', 'running', 'done'] as const;

const needsAttention = ({ state }: ActionRun): boolean => state === 'failed' || state === 'unknown';

const sentenceOf = (run: ActionRun): string =>
  runPieces(run)
    .map(({ text }) => text)
    .join('');

/** Running and recently ended actions, shown to every user.  */
export function ActionRuns({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) {
  const { stale } = useDashboard(snapshot.cluster.key);
  const { dismissed, dismiss } = useDismissedRuns();
  // The failures that the user had seen when collapsing the panel. A new failure expands it again.
  const [seenFailures, setSeenFailures] = useState<readonly string[] | null>(null);
  const runs = separateActions(snapshot).filter(({ id }) => !dismissed.includes(id));
  if (runs.length === 0) return null;
  const failures = runs.filter(needsAttention).map(({ id }) => id);
  const collapsed = seenFailures !== null && failures.every((id) => seenFailures.includes(id));
  return (
    <ToastPanel
      title="Actions"
      summary={<RunCounts runs={runs} stale={stale} />}
      announcement={runs.map((run) => `${sentenceOf(run)}. `).join('')}
      collapsed={collapsed}
      onToggle={() => setSeenFailures(collapsed ? null : failures)}
    >
      <ul className={`divide-y divide-line ${stale ? 'hatched text-soft' : ''}`}>
        {runs.map((run) => (
          <li key={run.id} className="px-4 py-2.5">
            <div className="flex items-start justify-between gap-3">
              <RunSummary run={run} nowMs={nowMs} />
              {needsAttention(run) && (
                <Button look="small" onClick={() => dismiss(run.id)} className="shrink-0">
                  Dismiss
                </Button>
              )}
            </div>
            {needsAttention(run) && <RunFailure run={run} />}
          </li>
        ))}
      </ul>
    </ToastPanel>
  );
}

/** The number of runs in each state, worst first. */
function RunCounts({ runs, stale }: { runs: readonly ActionRun[]; stale: boolean }) {
  return (
    <>
      {STATES.map((state) => {
        const count = runs.filter((run) => run.state === state).length;
        return (
          count > 0 && (
            <span key={state} className={state === 'failed' ? 'font-semibold text-offline' : ''}>
              {count} {state}{' '}
            </span>
          )
        );
      })}
      {stale && <strong className="font-semibold text-ink">not live</strong>}
    </>
  );
}
