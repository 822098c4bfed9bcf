import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { instanceLabel } from '~domain/instances/instance.ts';
import type { InstanceUsage } from '~wire/instance-usage.ts';
import { usageQuery } from '../../../api/instance-queries.ts';
import { InstanceLink } from '../../../components/instances/InstanceLink.tsx';
import { whyNoUsage } from '../../../components/instances/UsageNote.tsx';
import { type UsageMetric, UsageValue, usageOf } from '../../../components/instances/UsageValue.tsx';
import { Meter } from '../../../../ui/Meter.tsx';
import { Panel } from '../../../../ui/Panel.tsx';
import { usePaths } from '../../../url/paths.ts';
import { useMember } from '../member-context.tsx';
import { MissingUsage } from '../../../components/charts/MissingUsage.tsx';
import { LastKnownNote, useIsDown } from '../last-known.tsx';

const MAX_CONSUMERS = 5;

/** Lists the member's instances that use the most CPU and memory at the selected time. */
export function TopConsumers() {
  const { cluster, member, at } = useMember();
  const paths = usePaths();
  const query = useQuery(usageQuery(cluster, member.server_name, at));
  const isDown = useIsDown();
  const readings = query.data?.value ?? [];
  const fallback = query.data === undefined ? 'Loading…' : 'No instance on this member has a recent reading.';
  return (
    <Panel
      title="Top consumers"
      tools={
        readings.length > 0 && (
          <Link
            to={paths.member(cluster, member.server_name, 'instances')}
            className="ml-auto text-sm text-accent underline underline-offset-3"
          >
            Show all
          </Link>
        )
      }
    >
      <LastKnownNote atMs={readings[0]?.observedAtMs ?? null} />
      {readings.length === 0 ? (
        <p data-awaited={query.isPending || undefined} className="px-5 py-3 text-soft">
          <MissingUsage
            reason={whyNoUsage(query, at === 'live') ?? fallback}
            isDenied={query.data?.part.status === 'refused'}
          />
        </p>
      ) : (
        <div className={`grid gap-x-8 gap-y-4 px-5 py-3 md:grid-cols-2 ${isDown ? 'reading-old' : ''}`}>
          <Ranking title="CPU" note="100% is one core" metric="cpu" readings={readings} />
          <Ranking title="Memory" metric="memory" readings={readings} />
        </div>
      )}
    </Panel>
  );
}

type RankingProps = { title: string; note?: string; metric: UsageMetric; readings: readonly InstanceUsage[] };

/** The bars are relative to the largest value. */
function Ranking({ title, note, metric, readings }: RankingProps) {
  const { nowMs } = useMember();
  const top = readings
    .flatMap((usage) => {
      const value = usageOf(usage, metric);
      return value === null ? [] : { usage, value };
    })
    .toSorted((a, b) => b.value - a.value)
    .slice(0, MAX_CONSUMERS);
  const largest = top[0]?.value ?? 0;
  return (
    <div className="min-w-0">
      <h3 className="mb-1 font-semibold">
        {title} {note !== undefined && <span className="ml-2 text-sm font-normal text-faint">{note}</span>}
      </h3>
      {top.length === 0 ? (
        <p className="text-soft">Not measured yet.</p>
      ) : (
        <ol aria-label={`Top instances by ${title}`}>
          {top.map(({ usage, value }) => (
            <li
              key={`${usage.project}/${usage.name}`}
              className="grid h-7 grid-cols-[minmax(0,1fr)_minmax(0,1fr)_4.5rem] items-center gap-x-4"
            >
              <InstanceLink
                instance={usage}
                label={instanceLabel(usage, readings)}
                className="one-line py-0.5"
              />
              <Meter share={largest === 0 ? 0 : value / largest} />
              <span className="text-right">
                <UsageValue usage={usage} metric={metric} nowMs={nowMs} />
              </span>
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}
