import type { ReactNode } from 'react';
import type { ClusterSummary } from '~wire/api.ts';
import type { IncidentSummary } from '~wire/incident.ts';
import { useAt } from '#web/core/url/at.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { formatDay, formatFull } from '#web/lib/time/instant.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type RecentIncidentListProps = {
  /** Undefined until they have loaded. */
  items: readonly IncidentSummary[] | undefined;
  isError: boolean;
  /** If set, each title begins with the name of its cluster. */
  clusters?: readonly ClusterSummary[];
  nowMs: number;
};

/** The title of a standalone server's outage already begins with its name. */
const withName = (title: string, name: string | undefined): string =>
  name === undefined || title.startsWith(`${name} `) ? title : `${name}: ${title}`;

/** Lists resolved incidents with their day, or says why there are none. */
export function RecentIncidentList({ items, isError, clusters, nowMs }: RecentIncidentListProps): ReactNode {
  const [paths, zone, at] = [usePaths(), useZone(), useAt()];
  const nameOf = (cluster: string): string => clusters?.find(({ key }) => key === cluster)?.name ?? cluster;
  // In a past view, an incident that ended later was still open.
  const incidents = items?.filter(
    ({ endedAtMs }) => at === 'live' || (endedAtMs !== null && endedAtMs <= at),
  );
  return (
    <>
      <ol className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-5 gap-y-3 empty:hidden">
        {incidents?.map(({ id, cluster, title, pastTitle, startedAtMs }) => (
          <li key={id} className="col-span-2 grid grid-cols-subgrid">
            <time
              dateTime={new Date(startedAtMs).toISOString()}
              title={formatFull(startedAtMs, zone)}
              className="text-faint"
            >
              {formatDay(startedAtMs, zone, nowMs) ?? 'Today'}
            </time>
            <TextLink to={paths.incident(id)} look="name" className="line-clamp-2 w-fit font-medium">
              <UntrustedText text={withName(pastTitle ?? title, clusters && nameOf(cluster))} />
            </TextLink>
          </li>
        ))}
      </ol>
      {isError && <p className="text-soft">The incidents could not be loaded.</p>}
      {!isError && incidents?.length === 0 && <p className="text-soft">No resolved incidents.</p>}
    </>
  );
}
