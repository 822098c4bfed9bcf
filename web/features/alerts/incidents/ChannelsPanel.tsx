import { useMutation, useQuery } from '@tanstack/react-query';
import { isChannelFailing } from '~features/alerts/rules/channel-state.ts';
import type { ChannelState } from '~wire/alerts.ts';
import { alertsQuery, testChannel } from '#web/core/api/alerts.ts';
import { useNow, useViewer } from '#web/core/api/live-context.tsx';
import {
  setNotificationsEnabled,
  useNotificationState,
} from '#web/core/components/frame/useNotifications.ts';
import { useIsOperator } from '#web/core/components/incidents/useIsOperator.ts';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { formatCount } from '#web/lib/text/units.ts';
import { Badge } from '#web/ui/Badge.tsx';
import { Button } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Failure } from '#web/ui/Failure.tsx';
import { Checkbox } from '#web/ui/Field.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useStaleness } from './useStaleness.tsx';

const UNAVAILABLE_MESSAGES = {
  blocked: 'Browser notifications are blocked for this site. Allow them in your browser settings.',
  impossible: 'Browser notifications require HTTPS or localhost, and are not supported on Android.',
};

export function ChannelsPanel() {
  const nowMs = useNow('live');
  const isOperator = useIsOperator();
  const isLimited = useViewer()?.isLimited === true;
  const query = useQuery(alertsQuery());
  const { stale, note } = useStaleness(query);
  const channels = query.data?.channels;
  return (
    <Panel title="Channels">
      {note}
      {channels?.length === 0 &&
        (isOperator && !isLimited ? (
          <EmptyState
            title="No channels are configured"
            action={<DocLink page="alerts">Set up a channel</DocLink>}
          >
            Rollcall can notify you by email, chat or pager.
          </EmptyState>
        ) : (
          <EmptyState
            title={
              isOperator
                ? 'Channels that also serve other clusters are hidden'
                : 'Only operators can see channels'
            }
            action={<DocLink page="access#roles">About roles</DocLink>}
          />
        ))}
      {channels !== undefined && channels.length > 0 && (
        <ul className="divide-y divide-line">
          {channels.map((channel) => (
            <ChannelRow key={channel.name} channel={channel} stale={stale} nowMs={nowMs} />
          ))}
        </ul>
      )}
      <div className="border-t border-line px-5 py-3">
        <NotifySwitch />
      </div>
    </Panel>
  );
}

/** A channel that has never delivered a message is not known to work. */
function statusOf(channel: ChannelState) {
  const { warning, lastDeliveredAtMs } = channel;
  if (isChannelFailing(channel)) return { label: 'Failing', shape: 'attention' } as const;
  if (warning !== undefined) return { label: 'Misses alerts', shape: 'attention' } as const;
  if (lastDeliveredAtMs === undefined) return { label: 'Untested', shape: 'unknown' } as const;
  return { label: 'Working', shape: 'online' } as const;
}

function ChannelRow({ channel, stale, nowMs }: { channel: ChannelState; stale: boolean; nowMs: number }) {
  const { name, type, waiting, problem, warning, destination, lastDeliveredAtMs, lastError } = channel;
  const test = useMutation(testChannel(name));
  const result = test.data?.channels.find((each) => each.name === name);
  const { label, shape } = statusOf(channel);
  const error = lastError?.message ?? (problem === warning ? null : problem);
  return (
    <li className="flex flex-col gap-1.5 px-5 py-2.5 wrap-anywhere">
      <div className="flex items-center gap-2">
        <p className="min-w-0 flex-1">
          <UntrustedText text={name} className="font-medium" />
          {name !== type && <span className="text-soft"> {type}</span>}
        </p>
        <Badge {...(!stale && { tone: TONES[shape] })}>
          <StatusShape shape={shape} past={stale} className="size-3" />
          {label}
        </Badge>
        <Button
          look="small"
          aria-label={`Test ${name}`}
          aria-busy={test.isPending}
          onClick={() => !test.isPending && test.mutate()}
          className="shrink-0"
        >
          Test
        </Button>
      </div>
      <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-4 gap-y-0.5 text-sm [&>dt]:whitespace-nowrap [&>dt]:text-soft">
        {destination !== undefined && (
          <>
            <dt>Destination</dt>
            <dd>
              <UntrustedText text={destination} />
            </dd>
          </>
        )}
        <dt>Last delivery</dt>
        <dd>
          {lastDeliveredAtMs === undefined ? 'None' : <Timestamp atMs={lastDeliveredAtMs} nowMs={nowMs} />}
        </dd>
        <dt>Queue</dt>
        <dd>
          {waiting === 0 ? 'Empty' : `${formatCount(waiting)} ${waiting === 1 ? 'message' : 'messages'}`}
        </dd>
        {warning !== undefined && (
          <>
            <dt>Warning</dt>
            <dd>
              <UntrustedText text={warning} full />
            </dd>
          </>
        )}
        {error !== null && (
          <>
            <dt>Last error</dt>
            <dd>
              {lastError !== undefined && (
                <>
                  <Timestamp atMs={lastError.atMs} nowMs={nowMs} />:{' '}
                </>
              )}
              <UntrustedText text={error} full />
            </dd>
          </>
        )}
      </dl>
      {/* The live region must exist before its text changes, or screen readers do not announce it. */}
      <p role="status" className="text-sm font-medium empty:sr-only">
        {test.isPending && 'Sending a test…'}
        {result !== undefined && (result.problem === null ? 'Test sent.' : `Test failed: ${result.problem}`)}
      </p>
      <Failure of={test.error} className="text-sm" />
    </li>
  );
}

/**
 * Toggles browser notifications for incidents. Available to all users, regardless of the configured channels.
 */
function NotifySwitch() {
  const notifying = useNotificationState();
  if (notifying === 'blocked' || notifying === 'impossible')
    return <p className="text-soft">{UNAVAILABLE_MESSAGES[notifying]}</p>;
  return (
    <Checkbox
      checked={notifying === 'on'}
      onChange={({ target }) => void setNotificationsEnabled(target.checked)}
    >
      Notify me in this browser while Rollcall is open
    </Checkbox>
  );
}
