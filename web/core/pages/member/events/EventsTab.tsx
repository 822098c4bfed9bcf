import { MAX_OPERATIONS, MAX_WARNINGS } from '~domain/activity/limits.ts';
import { isFinal } from '~domain/activity/operation.ts';
import { OperationList } from '#web/core/components/activity/OperationList.tsx';
import { SubjectActivity, scopeOfMember } from '#web/core/components/activity/SubjectActivity.tsx';
import { WarningList } from '#web/core/components/activity/WarningList.tsx';
import { PollStatusNote } from '#web/core/components/PollStatusNote.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { useMember } from '../member-context.tsx';
import { operationsOn, warningsOn } from './member-filters.ts';

/** Shows the member's recent activity, running operations and warnings. */
export function EventsTab() {
  const { cluster, member, view, nowMs } = useMember();
  const { snapshot } = view;
  const { rings: slowPolls, cluster: identity } = snapshot;
  const name = member.server_name;
  const operations = operationsOn(snapshot.operations, name).filter((each) => !isFinal(each));
  const warnings = warningsOn(snapshot.warnings, snapshot.members, name);
  const note = (topic: 'operations' | 'warnings') => (
    <PollStatusNote
      topic={topic}
      part={slowPolls[topic]}
      cluster={identity}
      nowMs={nowMs}
      className="border-t border-line px-5 py-2.5 text-sm text-soft first-of-type:border-t-0"
    />
  );
  return (
    <div className="grid items-start gap-4 lg:grid-cols-[minmax(0,2fr)_minmax(0,1fr)]">
      <SubjectActivity
        snapshot={snapshot}
        scope={scopeOfMember(cluster, name)}
        nowMs={nowMs}
        className="max-h-[75dvh]"
      />
      <div className="flex min-w-0 flex-col gap-4">
        <Panel
          title="Operations"
          count={countLabel(operations, snapshot.operations.length >= MAX_OPERATIONS)}
        >
          {operations.length > 0 ? (
            <OperationList
              operations={operations}
              runs={snapshot.actions}
              cluster={cluster}
              nowMs={nowMs}
              member={name}
            />
          ) : (
            slowPolls.operations.status === 'ok' && (
              <p className="px-5 py-3 text-soft">No running operations.</p>
            )
          )}
          {note('operations')}
        </Panel>
        <Panel title="Warnings" count={countLabel(warnings, snapshot.warnings.length >= MAX_WARNINGS)}>
          {warnings.length > 0 ? (
            <WarningList
              warnings={warnings}
              members={snapshot.members}
              cluster={cluster}
              nowMs={nowMs}
              member={name}
            />
          ) : (
            slowPolls.warnings.status === 'ok' && <p className="px-5 py-3 text-soft">No warnings.</p>
          )}
          {note('warnings')}
        </Panel>
      </div>
    </div>
  );
}

/** `mayBeCut` is set if the cluster's list, of which these are a part, is full. */
const countLabel = (items: readonly unknown[], mayBeCut: boolean): string =>
  items.length === 0 ? '' : `${items.length}${mayBeCut ? '+' : ''}`;
