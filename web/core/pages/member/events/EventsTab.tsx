import { MAX_OPERATIONS, MAX_WARNINGS } from '~domain/activity/limits.ts';
import { ActivityFeed } from '#web/core/components/activity/ActivityFeed.tsx';
import { OperationList } from '#web/core/components/activity/OperationList.tsx';
import { WarningList } from '#web/core/components/activity/WarningList.tsx';
import { PollStatusNote } from '#web/core/components/PollStatusNote.tsx';
import { RecordedSince } from '#web/core/components/time/RecordedSince.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { useMember } from '../member-context.tsx';
import { changesOf, operationsOn, warningsOn } from './member-filters.ts';

/** Shows the member's recent activity, running operations and warnings. */
export function EventsTab() {
  const { cluster, member, view, nowMs } = useMember();
  const paths = usePaths();
  const { snapshot } = view;
  const { rings: slowPolls, cluster: identity } = snapshot;
  const name = member.server_name;
  const operations = operationsOn(snapshot.operations, name);
  const warnings = warningsOn(snapshot.warnings, snapshot.members, name);
  const note = (topic: 'operations' | 'warnings' | 'events') => (
    <PollStatusNote
      topic={topic}
      part={slowPolls[topic]}
      cluster={identity}
      nowMs={nowMs}
      className="border-t border-line px-5 py-2.5 text-sm text-soft first-of-type:border-t-0"
    />
  );
  return (
    <div className="grid items-start gap-4 md:grid-cols-2">
      <Panel title="Activity">
        <ActivityFeed
          changes={changesOf(view.changes, name)}
          events={view.events}
          members={view.snapshot.members}
          nowMs={nowMs}
          member={name}
          className="max-h-[75dvh]"
        />
        {note('events')}
        <p className="border-t border-line px-5 py-2 text-sm text-faint">
          <RecordedSince snapshot={snapshot} nowMs={nowMs} />
          {' · '}
          <TextLink to={paths.timeline(cluster, { period: 'all', as: 'table', member: name })} look="subtle">
            View all on the timeline
          </TextLink>
        </p>
      </Panel>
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
