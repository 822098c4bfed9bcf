import { Fragment, memo, useDeferredValue, useMemo } from 'react';
import type { RecordedChange } from '~wire/change.ts';
import type { RecordedEvent } from '~wire/event.ts';
import { distinctActivity } from '~domain/activity/distinct.ts';
import { involvesMember } from '~domain/activity/event.ts';
import { MIGRATED, foldMoves, instanceOf, instancesIn } from '~domain/instances/instance-events.ts';
import { nameList } from '~domain/problems/phrases.ts';
import { type Activity, mergeActivity, rendersSame } from '../lib/activity.ts';
import { FAILOVER_TITLE, type RoleMove, describeMove } from '../lib/failovers.ts';
import { type NearbyInstances, describeEvents, nameOf } from '../lib/format-event.ts';
import { EmptyState } from '../ui/EmptyState.tsx';
import { UntrustedText } from '../ui/UntrustedText.tsx';
import { ActivityLine, ActivityLines, ChangeDescription } from './ActivityList.tsx';
import { DocLink } from '../ui/DocLink.tsx';
import { InstanceLink } from './InstanceLink.tsx';
import { MaintenanceEntry } from './MaintenanceEntry.tsx';
import { MemberLink } from './MemberLink.tsx';
import { actorOf } from '~domain/activity/operator.ts';

type ActivityFeedProps = {
  changes: readonly RecordedChange[];
  events?: readonly RecordedEvent[];
  nowMs: number;
  /** Shows only this member's events and omits its name from each line. */
  member?: string;
  className?: string;
};

const NONE: readonly RecordedEvent[] = [];

/** Status changes and lifecycle events, newest first. */
export function ActivityFeed({ changes, events = NONE, nowMs, member, className = '' }: ActivityFeedProps) {
  // Merge the events of each instance move before filtering by member, because they come from two different
  // members.
  const shown = useMemo(() => {
    const own = foldMoves(events).filter((event) => member === undefined || involvesMember(event, member));
    return distinctActivity(changes, own);
  }, [changes, events, member]);
  const nearby = useMemo(() => instancesIn(shown.events), [shown]);
  const lines = useDeferredList(useMemo(() => mergeActivity(shown.changes, shown.events), [shown]));
  if (lines.length === 0)
    return (
      <EmptyState title="No activity yet.">
        Status changes and events appear here as they happen.{' '}
        <DocLink page="dashboard#activity-operations-and-warnings">Learn more</DocLink>
      </EmptyState>
    );
  return (
    <ActivityLines className={className}>
      {lines.map((line) => (
        <Line key={line.key} line={line} nowMs={nowMs} member={member} nearby={nearby} />
      ))}
    </ActivityLines>
  );
}

type LineProps = { line: Activity; nowMs: number; member: string | undefined; nearby: NearbyInstances };

/** Memoized because the feed has hundreds of lines and few of them change with each clock tick. */
const Line = memo(
  function Line({ line, nowMs, member, nearby }: LineProps) {
    return (
      <ActivityLine atMs={line.atMs} nowMs={nowMs}>
        {line.kind === 'changes' ? (
          <ChangeDescription change={line.change} hideMember={line.change.member === member} />
        ) : line.kind === 'failover' ? (
          <RoleMoves moves={line.moves} />
        ) : line.kind === 'maintenance' ? (
          <MaintenanceEntry group={line} member={member} nearby={nearby} />
        ) : (
          <Events events={line.events} member={member} nearby={nearby} />
        )}
      </ActivityLine>
    );
  },
  (before, after) =>
    before.member === after.member &&
    before.nearby.length === after.nearby.length &&
    rendersSame(before, after),
);

function RoleMoves({ moves }: { moves: readonly RoleMove[] }) {
  return (
    <>
      <p>{FAILOVER_TITLE}</p>
      <p className="text-sm text-faint">
        {moves.map((move, index) => (
          <Fragment key={move.member}>
            {index > 0 && ', '}
            <MemberLink name={move.member} /> {describeMove(move, index)}
          </Fragment>
        ))}
      </p>
    </>
  );
}

type EventsProps = Pick<Extract<Activity, { kind: 'events' }>, 'events'> &
  Pick<LineProps, 'member' | 'nearby'>;

function Events({ events, member, nearby }: EventsProps) {
  const { before, name, after } = describeEvents(events, nearby);
  const [newest] = events;
  const names = [...new Set(events.toReversed().map((event) => nameOf(event, nearby)))];
  return (
    <>
      <p className="line-clamp-3 text-pretty">
        {before}{' '}
        {name !== '' && <InstanceLink instance={instanceOf(newest)} label={name} className="font-medium" />}{' '}
        <UntrustedText text={after} />
      </p>
      {name === '' && names.length > 1 && (
        <p className="line-clamp-2 text-sm text-soft">
          <UntrustedText text={nameList(names)} />
        </p>
      )}
      <EventOrigin event={newest} member={member} />
    </>
  );
}

function EventOrigin({ event, member }: { event: RecordedEvent; member: string | undefined }) {
  const { action, source, location, project, requestor, movedTo, maintenanceOf } = event;
  const actor = actorOf(event);
  // Do not show the project for an instance, because the instance's label already includes it.
  const projectLabel = project === 'default' || source.startsWith('/1.0/instances/') ? null : project;
  const otherMember = location === member || (action === MIGRATED && movedTo === undefined) ? null : location;
  if (actor === null && projectLabel === null && otherMember === null && maintenanceOf === undefined)
    return null;
  return (
    <p className="flex flex-wrap gap-x-2.5 text-sm text-faint">
      {actor !== null && (
        <span title={requestor === null ? undefined : `${requestor.username} from ${requestor.address}`}>
          by <UntrustedText text={actor} />
        </span>
      )}
      {otherMember !== null && (
        <span>
          {action === MIGRATED ? 'from' : 'on'} <MemberLink name={otherMember} />
        </span>
      )}
      {maintenanceOf !== undefined && (
        <span>
          during maintenance of <MemberLink name={maintenanceOf} />
        </span>
      )}
      {projectLabel !== null && (
        <span>
          project <UntrustedText text={projectLabel} />
        </span>
      )}
    </p>
  );
}

/** Enough lines to fill the visible part of the list. */
const INITIAL_LINES = 25;

/**
 * Returns the start of the list for the first render and the full list afterwards, so that off-screen lines
 * do not delay the first paint.
 */
const useDeferredList = <T,>(list: readonly T[]): readonly T[] =>
  useDeferredValue(true, false) ? list : list.slice(0, INITIAL_LINES);
