import { formatDuration } from '~domain/duration.ts';
import type { ClusterSettings, RecordSettings } from '~wire/settings.ts';
import { Fact, FactList } from '../../components/FactList.tsx';
import { Moment, SinceWhen } from '../../components/Moment.tsx';
import { StatusShape } from '../../components/StatusShape.tsx';
import { formatBytes } from '../../lib/units.ts';
import { Foreign } from '../../ui/Foreign.tsx';
import { LongText } from '../../ui/LongText.tsx';
import { Panel } from '../../ui/Panel.tsx';

type RecordPanelProps = { record: RecordSettings; clusters: readonly ClusterSettings[]; nowMs: number };

/** Shows the recording status, location and retention of the history. */
export function RecordPanel({ record, clusters, nowMs }: RecordPanelProps) {
  const { file, bytes, retention } = record;
  const firsts = clusters.flatMap(({ recording }) => recording.firstMs ?? []);
  return (
    <Panel title="History">
      <FactList>
        <Fact label="Status">
          <Now clusters={clusters} nowMs={nowMs} />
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
          {firsts.length === 0 ? 'no data yet' : <Moment atMs={Math.min(...firsts)} nowMs={nowMs} />}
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

function Now({ clusters, nowMs }: Pick<RecordPanelProps, 'clusters' | 'nowMs'>) {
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
            <Foreign text={name} /> has not been recorded <SinceWhen of={{ sinceMs }} nowMs={nowMs} />
            <Foreign after=": " text={reason} />
          </span>
        </li>
      ))}
    </ul>
  );
}
