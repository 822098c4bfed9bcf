import { useSearchParams } from 'react-router';
import { actorOf } from '~domain/activity/operator.ts';
import { describeReason } from '~domain/instances/instance-reason.ts';
import { capitalize } from '~domain/text/clause.ts';
import type { InstanceHistory } from '~wire/instance-history.ts';
import type { InstanceUsage } from '~wire/instance-usage.ts';
import { type InstanceRow, isUp } from '#web/core/components/instances/instance-rows.ts';
import { MemberLink } from '#web/core/components/MemberLink.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useAt, withAt } from '#web/core/url/at.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { lastObserved } from './instance-spans.ts';

type InstanceStateProps = {
  history: InstanceHistory;
  row: InstanceRow | undefined;
  usage: InstanceUsage | undefined;
  /** Its member is unreachable. */
  isAway: boolean;
  nowMs: number;
};

export const onMember = (member: string | null, prefix = ' on ') =>
  member !== null &&
  member !== '' && (
    <>
      {prefix}
      <MemberLink name={member} look="subtle" />
    </>
  );

/** Adds the place, the start and the reason to the state, which the heading has. */
export function InstanceState(props: InstanceStateProps) {
  const { row: value, isAway, nowMs } = props;
  if (value === undefined) return <MissingState {...props} />;
  const { down } = value;
  if (down?.queuedBehind !== undefined) {
    return (
      <>
        It is queued{onMember(value.location)}, which waits for the boot.autostart.delay of{' '}
        <UntrustedText text={down.queuedBehind} />.
      </>
    );
  }
  if (down) {
    return (
      <>
        Its host <MemberLink name={value.location} look="subtle" /> went down.
        <LastKnown of={value} nowMs={nowMs} />
      </>
    );
  }
  if (value.status === 'Unknown') {
    return (
      <>
        {isAway ? <>{onMember(value.location, 'Its host ')} is unreachable.</> : 'The data is out of date.'}
        <LastKnown of={value} nowMs={nowMs} />
      </>
    );
  }
  const reason = value.reason ? describeReason(value.reason, nowMs) : '';
  if (reason !== '')
    return (
      <>
        <UntrustedText text={capitalize(reason)} />
        {onMember(value.location, ', on ')}.
      </>
    );
  if (!isUp(value) || value.lastUsedAtMs === null) return <>{onMember(value.location, 'On ')}.</>;
  return (
    <>
      Started at <Timestamp atMs={value.lastUsedAtMs} nowMs={nowMs} />
      {onMember(value.location, ', on ')}.
    </>
  );
}

function LastKnown({ of: { lastKnown: state, isUndated }, nowMs }: { of: InstanceRow; nowMs: number }) {
  if (state === undefined) return null;
  return (
    <>
      {' '}
      Last known state: <UntrustedText text={state.status} />
      {!isUndated && (
        <>
          {' '}
          at <Timestamp atMs={state.atMs} nowMs={nowMs} />
        </>
      )}
      .
    </>
  );
}

/** The instance is not in the list, either because it does not exist or because the list is unavailable. */
function MissingState({ history: { part, spans, events }, usage, nowMs }: InstanceStateProps) {
  const live = useAt() === 'live';
  const [params] = useSearchParams();
  const last = lastObserved(spans);
  if (usage !== undefined && part.status === 'refused') {
    return (
      <>
        Running{onMember(usage.member)} at <Timestamp atMs={usage.observedAtMs} nowMs={nowMs} />, according to
        the metrics.
      </>
    );
  }
  if (part.status !== 'ok' && spans.at(-1)?.state !== 'absent')
    return 'The state is unknown because the instance list is not available.';
  if (last === undefined)
    return live ? 'This instance no longer exists.' : 'This instance did not exist at that time.';
  // An earlier instance can have had this name. Events are sorted newest first.
  const createdAtMs =
    spans.findLast(({ state, toMs }) => state === 'absent' && toMs <= last.fromMs)?.toMs ?? 0;
  const latest = events.find(({ action }) => /^instance-(?:created|deleted|renamed)$/.test(action));
  const deletion = latest?.action === 'instance-deleted' && latest.atMs >= createdAtMs ? latest : undefined;
  return (
    <>
      This instance {live ? 'was' : 'had been'} deleted
      {deletion === undefined ? (
        <> or renamed. It was last seen{onMember(last.member)}</>
      ) : (
        <>
          {onMember(last.member)}
          <UntrustedText prefix=" by " text={actorOf(deletion)} />
        </>
      )}{' '}
      at <Timestamp atMs={deletion?.atMs ?? last.toMs} nowMs={nowMs} />.{' '}
      <TextLink to={{ search: withAt(params, last.toMs - 1).toString() }} look="subtle">
        View it {deletion === undefined ? 'at that time' : 'before that'}
      </TextLink>
    </>
  );
}
