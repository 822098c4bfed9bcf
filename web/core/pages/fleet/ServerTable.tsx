import { useQueries } from '@tanstack/react-query';
import { type CSSProperties, type ReactNode, useRef } from 'react';
import type { ClusterSummary } from '~wire/api.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { clusterQuery } from '#web/core/api/queries.ts';
import { useAt } from '#web/core/url/at.tsx';
import { USUAL_WIDTH_REM } from '#web/ui/LongTable.tsx';
import { useWidthRem } from '#web/ui/useWidthRem.ts';
import { serverColumnsFor } from './server-columns.ts';
import { ServerRows } from './ServerRows.tsx';

type ServerTableProps = {
  label: string;
  clusters: readonly ClusterSummary[];
  /** All clusters of the page. They decide the columns, so that the tables of several groups line up. */
  site: readonly ClusterSummary[];
  /** The key of the cluster whose problem is the page's headline. */
  headlineKey: string | undefined;
  /** Whether the rows must keep their order. */
  isHeld: boolean;
};

/** The table of a small site: a row for each server, below a row for its cluster. */
export function ServerTable({ label, clusters, site, headlineKey, isHeld }: ServerTableProps): ReactNode {
  const at = useAt();
  const panel = useRef<HTMLDivElement>(null);
  const snapshots: ClusterSnapshot[] = useQueries({
    queries: site.map(({ key }) => clusterQuery(key, at)),
  }).flatMap(({ data }) => data?.snapshot ?? []);
  const columns = serverColumnsFor(snapshots, useWidthRem(panel, USUAL_WIDTH_REM));
  const style: CSSProperties & { '--tracks': string } = {
    '--tracks': columns.map(({ track }) => track).join(' '),
  };
  return (
    <div ref={panel} className="panel overflow-x-auto rounded-md border border-line bg-surface">
      <table role="table" aria-label={label} style={style} className="server-table block w-full md:min-w-min">
        <thead role="rowgroup" className="block max-md:sr-only">
          <tr role="row" className="member-head">
            {columns.map(({ name, label: text }) => (
              <th
                key={name}
                role="columnheader"
                scope="col"
                className="min-w-0 text-left font-normal whitespace-nowrap"
              >
                {text}
              </th>
            ))}
          </tr>
        </thead>
        {clusters.map((cluster) => (
          <ServerRows
            key={cluster.key}
            cluster={cluster}
            snapshot={snapshots.find((each) => each.cluster.key === cluster.key)}
            columns={columns}
            isInHeadline={cluster.key === headlineKey}
            isHeld={isHeld}
          />
        ))}
      </table>
    </div>
  );
}
