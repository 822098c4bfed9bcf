import type { ComponentProps } from 'react';
import { MAX_OPERATIONS, MAX_WARNINGS } from '~domain/activity/limits.ts';
import { countRunningOperations, isFinal } from '~domain/activity/operation.ts';
import { groupWarnings } from '~domain/activity/warning.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { OperationList } from '#web/core/components/activity/OperationList.tsx';
import { WarningList } from '#web/core/components/activity/WarningList.tsx';
import { PollStatusNote } from '#web/core/components/PollStatusNote.tsx';
import { isInAccessNotice } from '#web/lib/access/access-topics.ts';
import { explainingOutage } from '#web/lib/status/explaining-outage.ts';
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

const SOURCES = ['events', 'operations', 'warnings'] as const;

function needsNote(topic: (typeof SOURCES)[number], snapshot: ClusterSnapshot): boolean {
  const part = snapshot.rings[topic];
  return part.status !== 'pending' && !isInAccessNotice(topic, part) && !explainingOutage(part, snapshot);
}

/** Shows the running operations, the warnings, and which sources of activity are unavailable. An empty panel is hidden. */
export function OperationsAndWarnings({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) {
  const { warnings, members, actions } = snapshot;
  const shared = { cluster: snapshot.cluster.key, nowMs };
  // The activity has those that have ended.
  const operations = snapshot.operations.filter((each) => !isFinal(each));
  const running = countRunningOperations(operations);
  // A full list may have been cut.
  const more = snapshot.operations.length < MAX_OPERATIONS ? '' : '+';
  const moreWarnings = warnings.length < MAX_WARNINGS ? '' : '+';
  const { low, other } = Object.groupBy(warnings, ({ severity }) => (severity === 'low' ? 'low' : 'other'));
  return (
    <>
      {operations.length > 0 && (
        <ListPanel title="Operations" count={running === 0 ? '' : `${running}${more} running`}>
          <OperationList operations={snapshot.operations} runs={actions} {...shared} />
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
      {SOURCES.filter((topic) => needsNote(topic, snapshot)).map((topic) => (
        <PollStatusNote
          key={topic}
          topic={topic}
          part={snapshot.rings[topic]}
          cluster={snapshot.cluster}
          nowMs={nowMs}
          className="col-span-full text-sm text-soft"
        />
      ))}
    </>
  );
}
