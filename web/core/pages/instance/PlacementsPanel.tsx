import { formatDuration } from '~domain/text/duration.ts';
import type { InstanceHistory } from '~wire/instance-history.ts';
import { Unknown } from '#web/core/components/FactList.tsx';
import { MemberLink } from '#web/core/components/MemberLink.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useTerms } from '#web/core/components/useTerms.ts';
import { useAt } from '#web/core/url/at.tsx';
import { DataTable } from '#web/ui/DataTable.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { placementsOf } from './instance-spans.ts';

/** Lists the members that hosted the instance in the selected range. */
export function PlacementsPanel({ history, nowMs }: { history: InstanceHistory; nowMs: number }) {
  const { Member } = useTerms();
  const edge = useAt() === 'live' ? 'now' : 'then';
  const placements = placementsOf(history.spans);
  return (
    <Panel title="Where it ran">
      {placements.length === 0 ? (
        <p className="px-5 py-3 text-soft">No data for this time range.</p>
      ) : (
        <DataTable
          label={`${Member}s, newest first`}
          rows={placements.toReversed()}
          keyOf={({ fromMs }) => String(fromMs)}
          initialRows={10}
          columns={[
            {
              head: Member,
              cell: ({ member }) =>
                member === '' ? <Unknown /> : <MemberLink name={member} className="whitespace-nowrap" />,
            },
            { head: 'First seen', cell: ({ fromMs }) => <Timestamp atMs={fromMs} nowMs={nowMs} /> },
            {
              head: 'Last seen',
              cell: ({ toMs }) => (toMs >= history.toMs ? edge : <Timestamp atMs={toMs} nowMs={nowMs} />),
            },
            {
              head: 'Running',
              numeric: true,
              cell: ({ runningMs }) => (runningMs === 0 ? 'never' : formatDuration(runningMs)),
            },
          ]}
        />
      )}
    </Panel>
  );
}
