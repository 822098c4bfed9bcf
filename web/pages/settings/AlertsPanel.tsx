import { useMutation, useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { formatDuration } from '~domain/duration.ts';
import type { Alert, AlertsResponse, ChannelState } from '~wire/alerts.ts';
import type { ClusterSettings } from '~wire/settings.ts';
import { alertsQuery, testAlerts } from '../../api/alerts.ts';
import { Timestamp } from '../../components/Timestamp.tsx';
import { StatusShape } from '../../components/StatusShape.tsx';
import { Button } from '../../ui/Button.tsx';
import { Failure } from '../../ui/Failure.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { useDisplay } from '../../url/display.tsx';
import { pagePaths } from '../../url/paths.ts';
import { NotifySwitch } from './NotifySwitch.tsx';
import { Silences } from './Silences.tsx';

type AlertsPanelProps = { clusters: readonly ClusterSettings[]; nowMs: number };

/** Shows alert channels, silences and recent alerts. */
export function AlertsPanel({ clusters, nowMs }: AlertsPanelProps) {
  const { data, error } = useQuery(alertsQuery());
  return (
    <Panel title="Alerts">
      <div className="flex flex-col gap-4 px-5 py-3">
        {error !== null && <p className="text-soft">{error.message}</p>}
        {data?.channels.length === 0 && (
          <p className="max-w-[44rem] text-soft">
            No alert channels are configured. Add an email or chat channel under <code>alerts</code> in the
            configuration. See docs/alerts.md for examples.
          </p>
        )}
        {data !== undefined && data.channels.length > 0 && <Channels channels={data.channels} />}
        <NotifySwitch />
        {data !== undefined && (
          <>
            <Silences silences={data.silences} clusters={clusters} nowMs={nowMs} />
            <RecentAlerts alerts={data.alerts} clusters={clusters} nowMs={nowMs} />
          </>
        )}
      </div>
    </Panel>
  );
}

function Channels({ channels }: { channels: readonly ChannelState[] }) {
  const testMutation = useMutation(testAlerts());
  const resultOf = (name: string): string | null => {
    const tested = testMutation.data?.channels.find((each) => each.name === name);
    if (tested === undefined) return null;
    return tested.problem === null ? 'test sent' : `test failed: ${tested.problem}`;
  };
  return (
    <div className="flex flex-col items-start gap-2">
      <ul aria-label="Alert channels" className="flex flex-col gap-1">
        {channels.map(({ name, type, waiting, problem }) => (
          <li key={name} className="flex flex-wrap items-baseline gap-x-2">
            <StatusShape
              shape={problem === null ? 'online' : 'attention'}
              className="size-3.5 translate-y-0.5"
            />
            <UntrustedText text={name} className="font-semibold" />
            {name !== type && <span className="text-soft">{type}</span>}
            {problem !== null && (
              <span>
                {waiting} queued: {problem}
              </span>
            )}
            {resultOf(name) !== null && <span role="status">{resultOf(name)}</span>}
          </li>
        ))}
      </ul>
      <Button disabled={testMutation.isPending} onClick={() => testMutation.mutate()}>
        Test all channels
      </Button>
      <Failure of={testMutation.error} />
    </div>
  );
}

const MAX_LISTED_ALERTS = 20;

type RecentAlertsProps = { alerts: AlertsResponse['alerts'] } & AlertsPanelProps;

function RecentAlerts({ alerts, clusters, nowMs }: RecentAlertsProps) {
  const display = useDisplay();
  const nameOf = (key: string): string => clusters.find((each) => each.key === key)?.name ?? key;
  if (alerts.length === 0) return <p className="text-soft">No alerts in the last 30 days.</p>;
  return (
    <ul aria-label="Alerts" className="border-t border-line">
      {alerts.slice(0, MAX_LISTED_ALERTS).map((alert) => (
        <li key={alert.id} className="flex flex-wrap items-baseline gap-x-6 border-b border-line py-2">
          <Link
            to={pagePaths(display, alert.beganAtMs).cluster(alert.cluster)}
            className="text-accent underline underline-offset-3"
          >
            <Timestamp atMs={alert.beganAtMs} nowMs={nowMs} />
          </Link>
          <span className="min-w-0 flex-1 basis-64 break-words">
            <UntrustedText text={nameOf(alert.cluster)} className="font-semibold" />:{' '}
            <UntrustedText text={alert.text} />
          </span>
          <span className="text-soft">{statusLabelOf(alert)}</span>
        </li>
      ))}
    </ul>
  );
}

const statusLabelOf = ({ beganAtMs, endedAtMs }: Alert): string =>
  endedAtMs === null ? 'ongoing' : `resolved after ${formatDuration(endedAtMs - beganAtMs)}`;
