import { useQuery } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { formatDuration } from '~domain/duration.ts';
import { isFresh } from '~domain/freshness.ts';
import type { Span, Trails } from '~wire/series.ts';
import { productName } from '~domain/witness.ts';
import { trailsQuery } from '../../../api/member-queries.ts';
import { Moment } from '../../../components/Moment.tsx';
import { RecordedSince } from '../../../components/RecordedSince.tsx';
import { UptimeWords } from '../../../components/UptimeWords.tsx';
import { type Stretch, endedAt, stretchesOf } from '../../../lib/stretches.ts';
import { DataTable } from '../../../ui/DataTable.tsx';
import { Foreign } from '../../../ui/Foreign.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { AnswerNote } from '../AnswerNote.tsx';
import { StatusRibbon, spanWords } from './StatusRibbon.tsx';
import { useMember } from '../member-scene.tsx';
import { TableSwitch } from './TableSwitch.tsx';

/** The value used for a data gap. */
const BLIND: Span = { fromMs: 0, status: null, ours: 'unknown' };

/** Shows the member's recorded status history for the last 24 hours. */
export function RibbonPanel() {
  const { cluster, member, at, view, nowMs } = useMember();
  const { snapshot } = view;
  const answer = useQuery(trailsQuery(cluster, member.server_name, at));
  const [asTable, setAsTable] = useState(false);
  const name = member.server_name;
  const fresh = isFresh(snapshot, snapshot, nowMs);
  const knownUntilMs = fresh ? nowMs : snapshot.observedAtMs;
  const trails = answer.data;
  const spans = useMemo(
    () =>
      endedAt(
        stretchesOf(trails?.members[name] ?? [], (span) => span),
        BLIND,
        knownUntilMs,
        nowMs,
      ),
    [trails, name, knownUntilMs, nowMs],
  );
  const product = productName(snapshot.cluster);
  return (
    <Panel
      title="Status over time"
      count={trails === undefined ? '' : `last ${formatDuration(nowMs - knownFromMs(trails))}`}
      tools={<TableSwitch on={asTable} onChange={setAsTable} what="status over time" />}
    >
      {trails === undefined ? (
        <AnswerNote answer={answer} part={undefined} topic="state" />
      ) : asTable ? (
        <SpanTable spans={spans} product={product} />
      ) : (
        <StatusRibbon
          name={name}
          trails={trails}
          spans={spans}
          knownUntilMs={knownUntilMs}
          bounds={{ fromMs: knownFromMs(trails), toMs: Math.max(nowMs, knownFromMs(trails) + 1) }}
          product={product}
        />
      )}
      <p className="flex flex-wrap gap-x-4 px-5 pb-3 text-sm text-soft">
        <span>
          <RecordedSince snapshot={snapshot} nowMs={nowMs} />
        </span>
        <span>
          <UptimeWords snapshot={snapshot} member={name} />
        </span>
      </p>
    </Panel>
  );
}

/** The start of the range, clamped to the start of the recorded history. */
const knownFromMs = ({ fromMs, firstMs }: Trails): number => Math.max(fromMs, firstMs ?? fromMs);

function SpanTable({ spans, product }: { spans: readonly Stretch<Span>[]; product: string }) {
  const { nowMs } = useMember();
  return (
    <DataTable
      label="Status over time, newest first"
      rows={spans.toReversed()}
      keyOf={({ fromMs }) => String(fromMs)}
      first={50}
      className="max-h-80"
      columns={[
        { head: 'From', cell: ({ fromMs }) => <Moment atMs={fromMs} nowMs={nowMs} /> },
        { head: 'Duration', cell: ({ fromMs, toMs }) => formatDuration(toMs - fromMs) },
        {
          head: `${product} and probe`,
          cell: ({ value }) => <Foreign text={spanWords(value, product)} />,
        },
      ]}
    />
  );
}
