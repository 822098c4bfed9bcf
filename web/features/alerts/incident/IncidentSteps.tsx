import { useQuery } from '@tanstack/react-query';
import { isFaultItem } from '~domain/briefing/statement.ts';
import { useFollow } from '#web/core/api/live-context.tsx';
import { clusterQuery } from '#web/core/api/queries.ts';
import { AffectedInstances } from '#web/core/components/band/AffectedInstances.tsx';
import { NamedUsers } from '#web/core/components/band/NamedUsers.tsx';
import { NextStepButton, NextStepText } from '#web/core/components/band/NextStep.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { ActionRuns } from '#web/features/actions/ActionRuns.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** The overview lists the rest. */
const MAX_ITEMS = 4;

/** Shows what is down now in the cluster of an open incident, and what to do about it. */
export function IncidentSteps({ cluster }: { cluster: string }) {
  const { data } = useQuery(clusterQuery(cluster));
  return data !== undefined && <LiveSteps cluster={cluster} />;
}

function LiveSteps({ cluster }: { cluster: string }) {
  useFollow(cluster);
  const board = useDashboard(cluster, 'live');
  const items = board.briefing.filter(isFaultItem).slice(0, MAX_ITEMS);
  return (
    <>
      <ol
        aria-label="Down now"
        className="panel divide-y divide-line rounded-md border border-line bg-surface not-has-[dl,p,bdi,button,a]:hidden print:hidden"
      >
        {items.map((item, index) => (
          <li
            key={item.key}
            className="flex flex-wrap items-center justify-between gap-x-6 gap-y-2 px-5 py-3 not-has-[dl,p,bdi,button,a]:hidden"
          >
            <div className="flex min-w-0 flex-[1_1_24rem] flex-col gap-2 empty:hidden">
              {items.length > 1 && <UntrustedText text={item.title} className="leading-6 font-semibold" />}
              <NamedUsers item={item} snapshot={board.view.snapshot} />
              <NextStepText board={board} item={item} />
              <AffectedInstances
                cluster={cluster}
                problem={item.key}
                groups={item.instances.filter(({ endedAtMs }) => endedAtMs === null)}
                member={undefined}
              />
            </div>
            <NextStepButton board={board} item={item} look={index === 0 ? 'primary' : 'small'} />
          </li>
        ))}
      </ol>
      <ActionRuns snapshot={board.view.snapshot} nowMs={board.nowMs} />
    </>
  );
}
