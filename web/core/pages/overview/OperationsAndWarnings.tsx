import type { ComponentProps } from 'react';
import { MAX_OPERATIONS, MAX_WARNINGS } from '~domain/activity/limits.ts';
import { countRunningOperations, isFinal } from '~domain/activity/operation.ts';
import { groupWarnings } from '~domain/activity/warning.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { OperationList } from '#web/core/components/activity/OperationList.tsx';
import { WarningList } from '#web/core/components/activity/WarningList.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { hideCutRow } from '#web/ui/whole-rows.ts';

const ListPanel = ({ children, ...panel }: ComponentProps<typeof Panel>) => (
  <Panel {...panel}>
    <div
      ref={hideCutRow}
      className="max-h-96 min-h-0 overflow-y-auto"
      tabIndex={0}
      role="group"
      aria-label={panel.title}
    >
      {children}
    </div>
  </Panel>
);

/** Shows the current operations and warnings. Each panel is hidden when empty. */
export function OperationsAndWarnings({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) {
  const { warnings, members, actions } = snapshot;
  const shared = { cluster: snapshot.cluster.key, nowMs };
  // The activity already shows what succeeded.
  const operations = snapshot.operations.filter(({ status_code }) => status_code !== 200);
  const running = countRunningOperations(operations);
  const ended = operations.filter(isFinal).length;
  // A full list may have been cut.
  const more = snapshot.operations.length < MAX_OPERATIONS ? '' : '+';
  const moreWarnings = warnings.length < MAX_WARNINGS ? '' : '+';
  const counts = [
    running === 0 ? '' : `${running}${more} running`,
    ended === 0 ? '' : `${ended}${more} just ended`,
  ];
  const { low, other } = Object.groupBy(warnings, ({ severity }) => (severity === 'low' ? 'low' : 'other'));
  return (
    <>
      {operations.length > 0 && (
        <ListPanel title="Operations" count={counts.filter(Boolean).join(', ')}>
          <OperationList operations={operations} runs={actions} {...shared} />
        </ListPanel>
      )}
      {other && (
        <ListPanel title="Warnings" count={groupWarnings(other).length + (low ? '' : moreWarnings)}>
          <WarningList warnings={other} members={members} {...shared} />
        </ListPanel>
      )}
      {low && (
        <details className="col-span-full rounded-md border border-line bg-surface">
          <summary className="px-5 py-2 text-soft">
            Low-severity warnings: {groupWarnings(low).length + moreWarnings}
          </summary>
          <WarningList warnings={low} members={members} {...shared} />
        </details>
      )}
    </>
  );
}
