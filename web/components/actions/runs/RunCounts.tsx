import type { ActionRun } from '~wire/action.ts';

const STATES = ['failed', 'unknown', 'running', 'done'] as const;

/** The number of runs in each state, worst first. */
export function RunCounts({ runs, stale }: { runs: readonly ActionRun[]; stale: boolean }) {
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
