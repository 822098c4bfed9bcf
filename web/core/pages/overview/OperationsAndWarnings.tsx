import { countRunningOperations, isFinal } from '~domain/activity/operation.ts';
import { groupWarnings } from '~domain/activity/warning.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { Panel } from '../../../ui/Panel.tsx';
import { hideCutRow } from '../../../ui/whole-rows.ts';
import { OperationList } from '../../components/activity/OperationList.tsx';
import { WarningList } from '../../components/activity/WarningList.tsx';

/** Shows the current operations and warnings. Each panel is hidden when empty. */
export function OperationsAndWarnings({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) {
  const { operations, warnings, cluster } = snapshot;
  const running = countRunningOperations(operations);
  const ended = operations.filter(isFinal).length;
  const counts = [running === 0 ? '' : `${running} running`, ended === 0 ? '' : `${ended} just ended`];
  return (
    <>
      {operations.length > 0 && (
        <Panel title="Operations" count={counts.filter(Boolean).join(', ')}>
          <div
            ref={hideCutRow}
            className="max-h-96 min-h-0 overflow-y-auto"
            tabIndex={0}
            role="group"
            aria-label="Operations"
          >
            <OperationList
              operations={operations}
              runs={snapshot.actions}
              cluster={cluster.key}
              nowMs={nowMs}
            />
          </div>
        </Panel>
      )}
      {warnings.length > 0 && (
        <Panel title="Warnings" count={String(groupWarnings(warnings).length)}>
          <div
            ref={hideCutRow}
            className="max-h-96 min-h-0 overflow-y-auto"
            tabIndex={0}
            role="group"
            aria-label="Warnings"
          >
            <WarningList warnings={warnings} members={snapshot.members} cluster={cluster.key} nowMs={nowMs} />
          </div>
        </Panel>
      )}
    </>
  );
}
