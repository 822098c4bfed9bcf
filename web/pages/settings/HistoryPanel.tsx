import { formatDuration } from '~domain/duration.ts';
import type { ClusterSettings, HistoryStoreSettings } from '~wire/settings.ts';
import { Fact, FactList } from '../../components/FactList.tsx';
import { Timestamp, SinceWhen } from '../../components/Timestamp.tsx';
import { StatusShape } from '../../components/StatusShape.tsx';
import { formatBytes } from '../../lib/units.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { LongText } from '../../ui/LongText.tsx';
import { Panel } from '../../ui/Panel.tsx';

type HistoryPanelProps = {
  record: HistoryStoreSettings;
  clusters: readonly ClusterSettings[];
  nowMs: number;
};

/** Shows the recording status, location and retention of the history. */
export function HistoryPanel({ record, clusters, nowMs }: HistoryPanelProps) {
  const { file, bytes, retention } = record;
  const startTimes = clusters.flatMap(({ recording }) => recording.firstMs ?? []);
  return (
    <Panel title="History">
      <FactList>
        <Fact label="Status">
          <RecordingStatus clusters={clusters} nowMs={nowMs} />
        </Fact>
        <Fact label="Location">
          {file === null ? (
            'memory only: lost when Rollcall stops'
          ) : (
            <span className="font-mono text-sm break-all">
              <LongText text={file} label="History file" />
            </span>
          )}
        </Fact>
        <Fact label="Since">
          {startTimes.length === 0 ? (
            'no data yet'
          ) : (
            <Timestamp atMs={Math.min(...startTimes)} nowMs={nowMs} />
          )}
        </Fact>
        <Fact label="Size">
          {bytes !== null && `${formatBytes(bytes)} of at most `}
          {bytes === null && 'at most '}
          {formatBytes(retention.maxBytes)}
        </Fact>
        <Fact label="Retention">
          <ul>
            <li>changes and events: {formatDuration(retention.changesMs)}</li>
            <li>10 s metrics: {formatDuration(retention.rawMs)}</li>
            <li>1 min metrics: {formatDuration(retention.minuteMs)}</li>
            <li>15 min metrics: {formatDuration(retention.quarterMs)}</li>
          </ul>
        </Fact>
      </FactList>
    </Panel>
  );
}

function RecordingStatus({ clusters, nowMs }: Pick<HistoryPanelProps, 'clusters' | 'nowMs'>) {
  const failing = clusters.filter(({ recording }) => recording.state === 'failing');
  if (failing.length === 0)
    return (
      <p className="flex items-baseline gap-2">
        <StatusShape shape="online" className="size-3.5 translate-y-0.5" />
        {clusters.length === 1 ? 'Recording.' : `Recording all ${clusters.length} clusters.`}
      </p>
    );
  return (
    <ul className="flex flex-col gap-1">
      {failing.map(({ key, name, recording: { sinceMs, reason } }) => (
        <li key={key} className="flex items-baseline gap-2">
          <StatusShape shape="attention" className="size-3.5 translate-y-0.5" />
          <span className="min-w-0 break-words">
            <UntrustedText text={name} /> has not been recorded <SinceWhen of={{ sinceMs }} nowMs={nowMs} />
            <UntrustedText prefix=": " text={reason} />
          </span>
        </li>
      ))}
    </ul>
  );
}
