import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { isStandalone } from '~domain/members/standalone.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { recentIncidentsQuery } from '#web/core/api/overview.ts';
import { RecentIncidentList } from '#web/core/components/incidents/RecentIncidentList.tsx';
import { UptimeSummary } from '#web/core/components/UptimeSummary.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';

/** The latest resolved incidents and the availability. */
export function RecentIncidents({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) {
  const { key } = snapshot.cluster;
  const [paths, at] = [usePaths(), useAt()];
  const { data, isError } = useQuery({
    ...recentIncidentsQuery(key, at, snapshot.incident?.id),
    // The list stays while it is reloaded because an incident has opened or ended.
    placeholderData: keepPreviousData,
  });
  const all = (
    <TextLink to={paths.incidents({ cluster: key })} aria-label="All incidents" className="ml-auto">
      All
    </TextLink>
  );
  return (
    <Panel title="Recent incidents" tools={all}>
      <div className="flex min-h-11 flex-col gap-3 px-5 py-3">
        <RecentIncidentList items={data?.items} isError={isError} nowMs={nowMs} />
        <p className="text-soft empty:hidden">
          {/* A standalone server has no database to lose. Its outages and evidence show its uptime. */}
          {!isStandalone(snapshot) && <UptimeSummary snapshot={snapshot} />}
        </p>
      </div>
    </Panel>
  );
}
