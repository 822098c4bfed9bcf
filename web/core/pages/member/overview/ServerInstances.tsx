import { describeTrendPeriod, fittingRange } from '~domain/trend-ranges.ts';
import { TrendCard } from '#web/core/components/charts/TrendCard.tsx';
import { AccessNotice } from '#web/core/pages/overview/AccessNotice.tsx';
import { MissingNotes } from '#web/core/pages/overview/MissingNotes.tsx';
import { describeMissing, totalsOf } from '#web/core/pages/overview/totals.ts';
import { TrendLine } from '#web/core/pages/overview/TrendLine.tsx';
import { isInAccessNotice } from '#web/lib/access/access-topics.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { useMember } from '../member-context.tsx';
import { hasServerSummary } from '../server-summary.ts';
import { InstancesPanel } from './InstancesPanel.tsx';

/** The instances panel of a standalone server, with the totals that a cluster has on its overview. */
export function ServerInstances() {
  const board = useMember();
  const { cluster, member, view, nowMs } = board;
  const { snapshot } = view;
  if (isInAccessNotice('instances', snapshot.rings.instances)) {
    return (
      <dl>
        <TrendCard label="Instances">
          <AccessNotice snapshot={snapshot} />
        </TrendCard>
      </dl>
    );
  }
  const { firstMs } = snapshot.recording;
  const { instances } = totalsOf(snapshot, nowMs);
  const counts =
    instances === null || hasServerSummary(board)
      ? []
      : [`${formatCount(instances.running)} running`, describeMissing([member], board)];
  const trend = (
    <div className="ml-auto flex items-center gap-2 text-sm text-faint max-sm:hidden">
      Number running, last {describeTrendPeriod(firstMs, nowMs)}
      <div className="h-5 w-28">
        <TrendLine
          cluster={cluster}
          trend="runningInstances"
          range={fittingRange(firstMs, nowMs)}
          firstMs={firstMs}
          current={instances?.running ?? null}
          nowMs={nowMs}
        />
      </div>
    </div>
  );
  const note = (
    <MissingNotes
      snapshot={snapshot}
      topics={['instances']}
      nowMs={nowMs}
      className="border-t border-line py-2"
    />
  );
  return <InstancesPanel count={counts.filter(Boolean).join(', ')} trend={trend} note={note} />;
}
