import { Fragment, memo, useDeferredValue, useMemo } from 'react';
import { distinctActivity } from '~domain/activity/distinct.ts';
import { type NearbyInstances, describeEvents, nameOf } from '~domain/activity/format-event.ts';
import { MAX_EVENTS } from '~domain/activity/limits.ts';
import { actorOf } from '~domain/activity/operator.ts';
import { describeEdit } from '~domain/edits/differences.ts';
import { sinceOf } from '~domain/edits/echoes.ts';
import { PROFILE_EDIT_MS, isInherited } from '~domain/edits/edit-events.ts';
import { mergeMemberEdits } from '~domain/edits/member-edits.ts';
import { foldMoves, instanceOf, instancesIn } from '~domain/instances/instance-events.ts';
import { parseQualifiedName } from '~domain/instances/instance-name.ts';
import { nameList } from '~domain/problems/phrases.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { RecordedEvent, LifecycleEvent } from '~wire/event.ts';
import type { Member } from '~wire/snapshot.ts';
import { useZone } from '#web/core/url/display.tsx';
import type { Healing } from '#web/lib/activity/activity-healing.ts';
import { type Activity, mergeActivity, rendersSame } from '#web/lib/activity/activity.ts';
import { FAILOVER_TITLE, type RoleMove, describeMove } from '#web/lib/activity/failovers.ts';
import { formatBetween } from '#web/lib/time/instant.ts';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { InstanceLink } from '../instances/InstanceLink.tsx';
import { MemberLink } from '../MemberLink.tsx';
import { ActivityLine, ActivityLines, ChangeDescription } from './ActivityList.tsx';
import { MaintenanceEntry } from './MaintenanceEntry.tsx';
import { ShortLivedEntry } from './ShortLivedEntry.tsx';

type ActivityFeedProps = {
  changes: readonly RecordedChange[];
  events?: readonly RecordedEvent[];
  nowMs: number;
  /** Shows only this member's events and omits its name from each line. */
  member?: string;
  /** The name of the server software, for sentences about what it did. */
  product?: string;
  /** The members at the time of the list, to tell which of them wait for an upgrade. */
  members?: readonly Member[];
  className?: string;
};

const NONE: readonly RecordedEvent[] = [];

/** One short line for each thing that happened, newest first. The timeline has the details. */
export function ActivityFeed(props: ActivityFeedProps) {
  const { changes, events = NONE, nowMs, member, product = 'The cluster', className = '' } = props;
  // A string keeps the list from being rebuilt after every poll.
  const waiting = (props.members ?? [])
    .flatMap((each) => (each.upgrade === 'waiting' ? each.server_name : []))
    .join('\n');
  // Merge the events of each instance move before filtering by member, because they come from two different
  // members.
  const shown = useMemo(() => {
    const own = foldMoves(events).filter((event) => member === undefined || involvesMember(event, member));
    const merged = mergeMemberEdits(changes, own);
    return distinctActivity(merged.changes, merged.events, waiting.split('\n'));
  }, [changes, events, member, waiting]);
  const nearby = useMemo(() => instancesIn(shown.events), [shown]);
  const lines = useDeferredList(useMemo(() => mergeActivity(shown.changes, shown.events), [shown]));
  // The edit of a large profile sends more events than the list holds.
  const cutAtMs = events.length >= MAX_EVENTS ? events.at(-1)?.atMs : undefined;
  const mayBeCut = ({ atMs }: Activity): boolean =>
    cutAtMs !== undefined && atMs - cutAtMs <= PROFILE_EDIT_MS;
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
        <Line
          key={line.key}
          line={line}
          nowMs={nowMs}
          member={member}
          product={product}
          nearby={nearby}
          mayBeCut={mayBeCut(line)}
        />
      ))}
    </ActivityLines>
  );
}

type LineProps = {
  line: Activity;
  nowMs: number;
  member: string | undefined;
  product: string;
  nearby: NearbyInstances;
  mayBeCut: boolean;
};

/** Memoized because the feed has hundreds of lines and few of them change with each clock tick. */
const Line = memo(
  function Line({ line, nowMs, member, product, nearby, mayBeCut }: LineProps) {
    return (
      <ActivityLine atMs={line.atMs} nowMs={nowMs} brief>
        {line.kind === 'changes' ? (
          <ChangeDescription change={line.change} hideMember={line.change.member === member} brief />
        ) : line.kind === 'failover' ? (
          <RoleMoves moves={line.moves} />
        ) : line.kind === 'healing' ? (
          <HealingSentence healing={line} product={product} />
        ) : line.kind === 'short-lived' ? (
          <ShortLivedEntry lives={line.lives} nearby={nearby} />
        ) : line.kind === 'maintenance' ? (
          <MaintenanceEntry group={line} member={member} nearby={nearby} />
        ) : (
          <Events events={line.events} member={member} nearby={nearby} mayBeCut={mayBeCut} />
        )}
      </ActivityLine>
    );
  },
  (before, after) =>
    before.member === after.member &&
    before.nearby.length === after.nearby.length &&
    before.mayBeCut === after.mayBeCut &&
    before.product === after.product &&
    // In every time zone, the date changes only on a minute boundary.
    Math.floor(before.nowMs / MINUTE_MS) === Math.floor(after.nowMs / MINUTE_MS) &&
    rendersSame(before.line, after.line),
);

function RoleMoves({ moves }: { moves: readonly RoleMove[] }) {
  return (
    <>
      <p>{FAILOVER_TITLE}</p>
      <p className="text-faint">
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

const MAX_NAMED_INSTANCES = 3;

function HealingSentence({ healing: { first, instances }, product }: { healing: Healing; product: string }) {
  const member = <MemberLink name={first.member ?? ''} className="font-semibold" />;
  if (instances.length === 0)
    return (
      <p>
        {product} evacuated {member} after its failure
      </p>
    );
  const names = instances.map((name, index) => (
    <Fragment key={name}>
      {index > 0 && (index === instances.length - 1 ? ' and ' : ', ')}
      <InstanceLink instance={parseQualifiedName(name)} label={name} className="font-semibold" />
    </Fragment>
  ));
  return (
    <p>
      {product} restarted{' '}
      {names.length > MAX_NAMED_INSTANCES ? (
        <>
          {names.length} instances of {member}
        </>
      ) : (
        names
      )}{' '}
      on {names.length === 1 ? 'another member' : 'other members'}
    </p>
  );
}

type EventsProps = Pick<Extract<Activity, { kind: 'events' }>, 'events'> &
  Pick<LineProps, 'member' | 'nearby' | 'mayBeCut'>;

function Events({ events, member, nearby, mayBeCut }: EventsProps) {
  const { before, name, after } = describeEvents(events, nearby);
  const [newest] = events;
  const { action, source, location, project, requestor, error, atMs } = newest;
  const sinceMs = sinceOf(events);
  const zone = useZone();
  const names = [...new Set(events.toReversed().map((event) => nameOf(event, nearby)))];
  const [actor, edit] = [actorOf(newest), describeEdit(newest.edit)];
  // The label of an instance already includes its project.
  const showsProject = project !== 'default' && !source.startsWith('/1.0/instances/');
  return (
    <>
      <p className="line-clamp-3 text-pretty">
        {mayBeCut && isInherited(newest) && name === '' && 'At least '}
        {before}{' '}
        {name !== '' && <InstanceLink instance={instanceOf(newest)} label={name} className="font-semibold" />}{' '}
        <UntrustedText text={after} />
        {action === 'instance-created' && location !== null && location !== member && (
          <>
            {' '}
            on <MemberLink name={location} />
          </>
        )}
        {showsProject && <UntrustedText prefix=" in project " text={project} />}
        <span
          className="text-faint"
          title={
            requestor === null || actor === null
              ? undefined
              : [requestor.username, requestor.address].filter(Boolean).join(' from ')
          }
        >
          <UntrustedText prefix=" by " text={actor} />
        </span>
      </p>
      {edit !== '' && (
        <p className="wrap-anywhere text-soft">
          <UntrustedText text={edit} full />
        </p>
      )}
      {sinceMs !== undefined && (
        <p className="text-faint">
          {formatBetween(sinceMs, atMs, zone)}
          {!isInherited(newest) && ', author unknown'}
        </p>
      )}
      {error !== undefined && (
        <p className="wrap-anywhere text-soft">
          <UntrustedText text={error} full />
        </p>
      )}
      {name === '' && names.length > 1 && (
        <p className="line-clamp-1 text-faint">
          <UntrustedText text={nameList(names)} />
        </p>
      )}
    </>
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

/** Whether the member is the source or the target of the event. */
const involvesMember = (event: LifecycleEvent, member: string): boolean =>
  event.location === member ||
  event.movedTo === member ||
  event.maintenanceOf === member ||
  event.source === `/1.0/cluster/members/${encodeURIComponent(member)}`;
