/** The chronological lists of an incident: its history, the notifications and the operator actions. */
import type { ReactNode } from 'react';
import type { Delivery, IncidentEntry } from '~wire/incident.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { Timestamp } from '../../components/Timestamp.tsx';
import { keepUnits } from '../../lib/keep-units.ts';
import { EmptyState } from '../../ui/EmptyState.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { DocLink } from '../../ui/DocLink.tsx';
import { Rows } from './Rows.tsx';
import type { LoadedReview } from './useReview.ts';

const Entry = ({ atMs, nowMs, children }: { atMs: number; nowMs: number; children: ReactNode }) => (
  <div className="flex flex-col gap-x-4 sm:flex-row sm:items-baseline">
    <span className="shrink-0 text-sm whitespace-nowrap text-soft">
      <Timestamp atMs={atMs} nowMs={nowMs} />
    </span>
    <div className="min-w-0 flex-1">{children}</div>
  </div>
);

export const HistoryPanel = ({ history, nowMs }: { history: readonly IncidentEntry[]; nowMs: number }) => (
  <Panel title="History">
    <Rows label="Changes of the incident" items={history}>
      {({ atMs, text }) => (
        <Entry atMs={atMs} nowMs={nowMs}>
          <UntrustedText text={keepUnits(text)} full />
        </Entry>
      )}
    </Rows>
  </Panel>
);

const DELIVERY_STYLES = {
  queued: { label: 'Queued', shape: 'unknown' },
  delivered: { label: 'Delivered', shape: 'online' },
  failed: { label: 'Failed', shape: 'offline' },
} as const;

export function NotificationsPanel({
  deliveries,
  nowMs,
}: {
  deliveries: readonly Delivery[];
  nowMs: number;
}) {
  const pending = deliveries.filter(({ state }) => state !== 'delivered').length;
  const messages = Map.groupBy(deliveries, ({ atMs, title, text }) => JSON.stringify([atMs, title, text]));
  const count = `${deliveries.length}${pending === 0 ? '' : `, ${pending} not delivered`}`;
  return (
    <Panel title="Notifications" {...(deliveries.length > 0 && { count })}>
      {deliveries.length === 0 ? (
        <EmptyState
          title="No notifications were sent"
          action={<DocLink page="alerts">Set up a channel</DocLink>}
        >
          Notifications need a channel whose filters match, and a problem that is not silenced.
        </EmptyState>
      ) : (
        <Rows label="Notifications" items={[...messages.values()]}>
          {(copies) => <Message copies={copies} nowMs={nowMs} />}
        </Rows>
      )}
    </Panel>
  );
}

/** `copies` are the deliveries of the same text to several channels. */
function Message({ copies, nowMs }: { copies: readonly Delivery[]; nowMs: number }) {
  const [first] = copies;
  if (first === undefined) return null;
  return (
    <Entry atMs={first.atMs} nowMs={nowMs}>
      <details>
        <summary className="cursor-pointer marker:text-faint">
          <UntrustedText text={first.title} />
        </summary>
        <p className="py-1 text-sm whitespace-pre-line text-soft">
          <UntrustedText text={first.text} full />
        </p>
      </details>
      <p className="flex flex-wrap gap-x-4 text-sm text-soft">
        {copies.map(({ channel, state, error }, index) => (
          <span key={index}>
            <StatusShape shape={DELIVERY_STYLES[state].shape} className="mr-1 inline size-3 align-[-0.1em]" />
            {DELIVERY_STYLES[state].label}
            <UntrustedText prefix=" · " text={channel} />
            <UntrustedText prefix=": " text={error} full />
          </span>
        ))}
      </p>
    </Entry>
  );
}

export function ActionsPanel({ review: { data, error }, nowMs }: { review: LoadedReview; nowMs: number }) {
  return (
    <Panel title="Actions taken">
      {data === undefined ? (
        <p className="px-5 py-4 text-soft">{error === null ? 'Loading …' : 'Not available.'}</p>
      ) : data.actions.length === 0 ? (
        <EmptyState title="No actions were taken in Rollcall">
          Operations from other clients appear on the timeline.
        </EmptyState>
      ) : (
        <Rows label="Actions" items={data.actions}>
          {(action) => (
            <Entry atMs={action.startedAtMs} nowMs={nowMs}>
              <UntrustedText text={action.text} full />
              <UntrustedText text={action.error} className="block text-sm text-soft" full />
            </Entry>
          )}
        </Rows>
      )}
    </Panel>
  );
}
