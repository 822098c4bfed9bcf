import { type ReactNode, useRef } from 'react';
import { DAY_MS } from '~domain/time.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { type ActivityScope, useActivity } from '#web/core/api/activity.ts';
import { ACTIVITY_FILTER, NO_FILTER } from '#web/core/url/activity.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { usePanelInUse } from '#web/ui/usePanelInUse.ts';
import { PollStatusNote } from '../PollStatusNote.tsx';
import { ActivityRows, describeMembers } from './ActivityRows.tsx';

type SubjectActivityProps = {
  snapshot: ClusterSnapshot;
  scope: ActivityScope;
  nowMs: number;
  /** Limits the height of the list. */
  className: string;
};

/** The activity of one member or instance in the last 30 days. */
export function SubjectActivity({ snapshot, scope, nowMs, className }: SubjectActivityProps): ReactNode {
  const [paths, ref] = [usePaths(), useRef<HTMLDivElement>(null)];
  const state = useActivity(scope, usePanelInUse(ref));
  const { cluster, rings } = snapshot;
  const query = { ...ACTIVITY_FILTER.write({ ...NO_FILTER, ...scope.filter, cluster: '' }), range: '30d' };
  const showsMembers = scope.filter.member === undefined && snapshot.members.length > 1;
  return (
    <Panel
      title="Activity"
      tools={
        <TextLink to={paths.activity(cluster.key, query)} className="ml-auto">
          Filter and export
        </TextLink>
      }
    >
      <div
        ref={ref}
        tabIndex={0}
        role="group"
        aria-label="Activity of the last 30 days"
        className={`overflow-y-auto -outline-offset-2 ${className}`}
      >
        <ActivityRows
          state={state}
          scope={scope}
          placeOf={showsMembers ? describeMembers : () => ''}
          nowMs={nowMs}
          empty={<p className="px-5 py-3 text-soft">Nothing was recorded in the last 30 days.</p>}
        />
      </div>
      <PollStatusNote
        topic="events"
        part={rings.events}
        cluster={cluster}
        nowMs={nowMs}
        className="border-t border-line px-5 py-2.5 text-sm text-soft"
      />
    </Panel>
  );
}

const RANGE = { lengthMs: 30 * DAY_MS };

export const scopeOfMember = (cluster: string, member: string): ActivityScope => ({
  range: RANGE,
  filter: { cluster, member },
});

/** `instance` is a qualified name. */
export const scopeOfInstance = (cluster: string, instance: string): ActivityScope => ({
  range: RANGE,
  filter: { cluster, instance },
});
