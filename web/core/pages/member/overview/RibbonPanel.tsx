import { useQuery } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { formatDuration } from '~domain/text/duration.ts';
import { isFresh } from '~domain/freshness.ts';
import type { StatusSpan, StatusHistory } from '~wire/series.ts';
import { statusSourceName } from '~domain/members/member-status.ts';
import { statusHistoryQuery } from '../../../api/member-queries.ts';
import { Timestamp } from '../../../components/time/Timestamp.tsx';
import { RecordedSince } from '../../../components/time/RecordedSince.tsx';
import { UptimeSummary } from '../../../components/UptimeSummary.tsx';
import { type ValueInterval, endedAt, toIntervals } from '../../../../lib/time/intervals.ts';
import { DataTable } from '../../../../ui/DataTable.tsx';
import { UntrustedText } from '../../../../ui/UntrustedText.tsx';
import { Panel } from '../../../../ui/Panel.tsx';
import { MemberQueryNote } from '../MemberQueryNote.tsx';
import { StatusRibbon, describeSpan } from './StatusRibbon.tsx';
import { useMember } from '../member-context.tsx';
import { TableSwitch } from '../../../components/charts/TableSwitch.tsx';

/** The placeholder status for intervals in which no data was recorded. */
const DATA_GAP: StatusSpan = { fromMs: 0, status: null, ours: 'unknown' };

/** Shows the member's recorded status history for the last 24 hours. */
export function RibbonPanel() {
  const { cluster, member, at, view, nowMs } = useMember();
  const { snapshot } = view;
  const query = useQuery(statusHistoryQuery(cluster, member.server_name, at));
  const [asTable, setAsTable] = useState(false);
  const name = member.server_name;
  const fresh = isFresh(snapshot, snapshot, nowMs);
  const knownUntilMs = fresh ? nowMs : snapshot.observedAtMs;
  const statusHistory = query.data;
  const spans = useMemo(
    () =>
      endedAt(
        toIntervals(statusHistory?.members[name] ?? [], (span) => span),
        DATA_GAP,
        knownUntilMs,
        nowMs,
      ),
    [statusHistory, name, knownUntilMs, nowMs],
  );
  const product = statusSourceName(snapshot);
  return (
    <Panel
      title="Status over time"
      count={statusHistory === undefined ? '' : `last ${formatDuration(nowMs - knownFromMs(statusHistory))}`}
      tools={<TableSwitch on={asTable} onChange={setAsTable} subject="status over time" />}
    >
      {statusHistory === undefined ? (
        <MemberQueryNote query={query} part={undefined} topic="state" />
      ) : asTable ? (
        <SpanTable spans={spans} product={product} />
      ) : (
        <StatusRibbon
          name={name}
          statusHistory={statusHistory}
          spans={spans}
          knownUntilMs={knownUntilMs}
          bounds={{
            fromMs: knownFromMs(statusHistory),
            toMs: Math.max(nowMs, knownFromMs(statusHistory) + 1),
          }}
          product={product}
        />
      )}
      <p className="flex flex-wrap gap-x-4 px-5 pb-3 text-sm text-soft">
        <span>
          <RecordedSince snapshot={snapshot} nowMs={nowMs} />
        </span>
        <span>
          <UptimeSummary snapshot={snapshot} member={name} />
        </span>
      </p>
    </Panel>
  );
}

/** The start of the range, clamped to the start of the recorded history. */
const knownFromMs = ({ fromMs, firstMs }: StatusHistory): number => Math.max(fromMs, firstMs ?? fromMs);

function SpanTable({ spans, product }: { spans: readonly ValueInterval<StatusSpan>[]; product: string }) {
  const { nowMs } = useMember();
  return (
    <DataTable
      label="Status over time, newest first"
      rows={spans.toReversed()}
      keyOf={({ fromMs }) => String(fromMs)}
      initialRows={50}
      className="max-h-80"
      columns={[
        { head: 'From', cell: ({ fromMs }) => <Timestamp atMs={fromMs} nowMs={nowMs} /> },
        { head: 'Duration', cell: ({ fromMs, toMs }) => formatDuration(toMs - fromMs) },
        {
          head: `${product} and probe`,
          cell: ({ value }) => <UntrustedText text={describeSpan(value, product)} />,
        },
      ]}
    />
  );
}
