import { useRef } from 'react';
import { formatBounds } from '~domain/summary/incident-span.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { IncidentTotals } from '~wire/incident-totals.ts';
import { TrackTextures } from '#web/core/components/lanes/Track.tsx';
import { StackedTable } from '#web/core/components/StackedTable.tsx';
import { useHeldOrder } from '#web/core/pages/overview/held-order.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { formatCount } from '#web/lib/text/units.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { rangeParams } from '#web/lib/url.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { usePanelInUse } from '#web/ui/usePanelInUse.ts';
import { IncidentTrack, TrackAxis } from './IncidentTrack.tsx';
import { byTrouble, describeInstances, timeWithoutData } from './totals.ts';

type ClusterTotalsTableProps = {
  totals: IncidentTotals;
  bounds: Bounds;
  /** The name of the range, such as `30d`, if it moves with the present. */
  rolling: string | null;
  names: ReadonlyMap<string, string>;
};

const columnsOf = (bounds: Bounds) => [
  { head: 'Name', width: 'w-[18%]' },
  { head: 'When', scale: <TrackAxis bounds={bounds} /> },
  { head: 'Incidents', width: 'w-24' },
  { head: 'Time with an incident', width: 'w-[14%]' },
  { head: 'Instances down', width: 'w-[15%]' },
];
const NO_DATA_COLUMN = { head: 'No data', width: 'w-[10%]' };

export function ClusterTotalsTable({ totals, bounds, rolling, names }: ClusterTotalsTableProps) {
  const paths = usePaths();
  const range = rangeParams({ fromMs: totals.fromMs, toMs: rolling === null ? totals.toMs : null });
  const table = useRef<HTMLDivElement>(null);
  const byKey = new Map(totals.clusters.toSorted(byTrouble).map((each) => [each.cluster, each]));
  const order = useHeldOrder([...byKey.keys()], usePanelInUse(table), rolling ?? bounds);
  const rows = order
    .flatMap((key) => byKey.get(key) ?? [])
    .map((own) => {
      const { cluster, incidents, length, instances, levels } = own;
      const missingMs = timeWithoutData(own, bounds);
      const none = levels.some(({ level }) => level !== 'unknown') ? '0' : 'unknown';
      return {
        key: cluster,
        cells: [
          <TextLink key="name" to={paths.timeline(cluster, { period: rolling ?? bounds })} look="name">
            <UntrustedText text={names.get(cluster) ?? cluster} />
          </TextLink>,
          <IncidentTrack key="when" totals={own} bounds={bounds} />,
          incidents.length === 0 ? (
            none
          ) : (
            <TextLink key="count" to={paths.incidents({ cluster, ...range })}>
              {formatCount(incidents.length)}
            </TextLink>
          ),
          incidents.length === 0 ? null : keepUnits(formatBounds(length)),
          describeInstances(instances),
          missingMs === 0 ? null : keepUnits(formatDuration(missingMs)),
        ],
      };
    });
  const lacksData = totals.clusters.some((each) => timeWithoutData(each, bounds) > 0);
  return (
    <div ref={table}>
      <TrackTextures />
      <StackedTable
        isDense
        label="Clusters"
        columns={[...columnsOf(bounds), ...(lacksData ? [NO_DATA_COLUMN] : [])]}
        rows={rows}
      />
    </div>
  );
}
