import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { isStandalone } from '~domain/members/standalone.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { recentIncidentsQuery } from '#web/core/api/overview.ts';
import { UptimeSummary } from '#web/core/components/UptimeSummary.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { formatDay, formatFull } from '#web/lib/time/instant.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** The latest resolved incidents and the availability. */
export function RecentIncidents({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) {
  const { key } = snapshot.cluster;
  const [paths, zone, at] = [usePaths(), useZone(), useAt()];
  const { data, isError } = useQuery({
    ...recentIncidentsQuery(key, at, snapshot.incident?.id),
    // The list stays while it is reloaded because an incident has opened or ended.
    placeholderData: keepPreviousData,
  });
  // In a past view, an incident that ended later was still open.
  const incidents = data?.items.filter(({ endedAtMs }) => at === 'live' || (endedAtMs ?? Infinity) <= at);
  const all = (
    <TextLink to={paths.incidents({ cluster: key })} aria-label="All incidents" className="ml-auto">
      All
    </TextLink>
  );
  return (
    <Panel title="Recent incidents" tools={all}>
      <div className="flex min-h-11 flex-col gap-3 px-5 py-3">
        <ol className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-5 gap-y-3 empty:hidden">
          {incidents?.map(({ id, title, pastTitle, startedAtMs }) => (
            <li key={id} className="col-span-2 grid grid-cols-subgrid">
              <time
                dateTime={new Date(startedAtMs).toISOString()}
                title={formatFull(startedAtMs, zone)}
                className="text-faint"
              >
                {formatDay(startedAtMs, zone, nowMs) ?? 'Today'}
              </time>
              <TextLink to={paths.incident(id)} look="name" className="line-clamp-2 w-fit font-medium">
                <UntrustedText text={pastTitle ?? title} />
              </TextLink>
            </li>
          ))}
        </ol>
        {isError && <p className="text-soft">The incidents could not be loaded.</p>}
        {!isError && incidents?.length === 0 && <p className="text-soft">No resolved incidents.</p>}
        <p className="text-soft empty:hidden">
          {/* A standalone server has no database to lose. Its outages and evidence show its uptime. */}
          {!isStandalone(snapshot) && <UptimeSummary snapshot={snapshot} />}
        </p>
      </div>
    </Panel>
  );
}
