import type { ActionRun } from '~wire/action.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';

export const latestActionOf = (runId: string, actions: readonly ActionRun[]): ActionRun | undefined =>
  actions
    .filter(({ maintenanceRun }) => maintenanceRun === runId)
    .toSorted((a, b) => b.startedAtMs - a.startedAtMs)[0];

/**
 * Returns the actions that need a toast. A maintenance run shows its actions on its own page, but an abort can
 * leave its last action running or failed.
 */
export function separateActions(snapshot: Pick<ClusterSnapshot, 'actions' | 'maintenanceRun'>): ActionRun[] {
  const { actions = [], maintenanceRun: active } = snapshot;
  return actions.filter((action) => {
    const { maintenanceRun: runId, state } = action;
    if (runId === undefined) return true;
    const isUnresolved = state === 'running' || state === 'failed' || state === 'unknown';
    return runId !== active?.id && isUnresolved && latestActionOf(runId, actions) === action;
  });
}
