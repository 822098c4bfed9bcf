import { formatDuration } from '~domain/text/duration.ts';
import type { ClusterSettings } from '~wire/settings.ts';
import { StackedTable } from '#web/core/components/StackedTable.tsx';
import { SinceWhen, Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { formatBytes } from '#web/lib/text/units.ts';
import { DocLink } from '#web/ui/DocLink.tsx';
import { LongText } from '#web/ui/LongText.tsx';
import { Meter } from '#web/ui/Meter.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { Setting, SettingList, StatusLine } from './parts.tsx';
import type { SectionProps } from './sections.ts';

const STORE_LABELS = { sqlite: 'SQLite', postgres: 'PostgreSQL', memory: 'Memory only' } as const;
const COLUMNS = [
  { head: 'Cluster', width: 'w-52' },
  { head: 'Status' },
  { head: 'Oldest data', width: 'w-80' },
];

/** Shows the location, retention and recording status of the history. */
export function StorageSection({ settings: { record, clusters }, nowMs }: SectionProps) {
  const { store, file, retention } = record;
  const bytes = record.usedBytes ?? record.bytes;
  return (
    <>
      <div className="grid gap-5 xl:grid-cols-2">
        <Panel
          title="Database"
          tools={
            <p className="ml-auto text-sm">
              <DocLink page="history">About the history</DocLink>
            </p>
          }
        >
          <SettingList>
            <Setting label="Type">{STORE_LABELS[store]}</Setting>
            <Setting label="Location">
              {file === null ? (
                'None. The history is lost when Rollcall stops.'
              ) : (
                <div className="font-mono text-sm">
                  <LongText text={file} label="History file" />
                </div>
              )}
            </Setting>
            <Setting label="Size">
              {bytes === null ? (
                'At most '
              ) : (
                <>
                  <Meter share={bytes / retention.maxBytes} className="mr-2 w-24" />
                  {formatBytes(bytes)} of at most{' '}
                </>
              )}
              {formatBytes(retention.maxBytes)}
            </Setting>
          </SettingList>
        </Panel>
        <Panel title="Retention">
          <SettingList>
            <Setting label="Changes and events">{formatDuration(retention.changesMs)}</Setting>
            <Setting label="10 s metrics">{formatDuration(retention.rawMs)}</Setting>
            <Setting label="1 min metrics">{formatDuration(retention.minuteMs)}</Setting>
            <Setting label="15 min metrics">{formatDuration(retention.quarterMs)}</Setting>
          </SettingList>
        </Panel>
      </div>
      <Panel title="Recording">
        <StackedTable
          label="Recording status by cluster"
          columns={COLUMNS}
          rows={clusters
            .toSorted((a, b) => Number(isFailing(b)) - Number(isFailing(a)))
            .map((cluster) => rowOf(cluster, nowMs))}
        />
      </Panel>
    </>
  );
}

const isFailing = ({ recording }: ClusterSettings): boolean => recording.state === 'failing';

function rowOf(cluster: ClusterSettings, nowMs: number) {
  const { sinceMs, reason, firstMs, shortLivedFromMs } = cluster.recording;
  return {
    key: cluster.key,
    cells: [
      <UntrustedText key="name" text={cluster.name} />,
      isFailing(cluster) ? (
        <StatusLine key="status" shape="attention">
          Not recorded <SinceWhen of={{ sinceMs }} nowMs={nowMs} />
          <UntrustedText prefix=": " text={reason} />
        </StatusLine>
      ) : (
        <StatusLine key="status" shape="online">
          Recording
        </StatusLine>
      ),
      firstMs === null ? (
        'no data yet'
      ) : (
        <div key="since">
          <Timestamp atMs={firstMs} nowMs={nowMs} />
          {shortLivedFromMs !== undefined && (
            <p className="text-sm text-soft">
              Short-lived instances: <Timestamp atMs={shortLivedFromMs} nowMs={nowMs} />
            </p>
          )}
        </div>
      ),
    ],
  };
}
