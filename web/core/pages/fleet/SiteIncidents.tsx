import { keepPreviousData, useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { ClusterSummary } from '~wire/api.ts';
import { siteIncidentsQuery } from '#web/core/api/overview.ts';
import { RecentIncidentList } from '#web/core/components/incidents/RecentIncidentList.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';

type SiteIncidentsProps = { clusters: readonly ClusterSummary[]; nowMs: number };

/** The latest resolved incidents of all clusters. */
export function SiteIncidents({ clusters, nowMs }: SiteIncidentsProps): ReactNode {
  const openIds = clusters.flatMap(({ incident }) => incident?.id ?? []).toSorted();
  const { data, isError } = useQuery({
    ...siteIncidentsQuery(useAt(), openIds),
    // The list stays while it is reloaded because an incident has opened or ended.
    placeholderData: keepPreviousData,
  });
  const all = (
    <TextLink to={usePaths().incidents()} aria-label="All incidents" className="ml-auto">
      All
    </TextLink>
  );
  return (
    <Panel title="Recent incidents" tools={all}>
      <div className="flex min-h-11 flex-col gap-3 px-5 py-3">
        <RecentIncidentList items={data?.items} isError={isError} clusters={clusters} nowMs={nowMs} />
      </div>
    </Panel>
  );
}
