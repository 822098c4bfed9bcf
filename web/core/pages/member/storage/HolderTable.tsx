import { Fragment, type ReactNode, useRef } from 'react';
import { useLocation } from 'react-router';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { MINUTE_MS } from '~domain/time.ts';
import { Swatch } from '#web/core/components/charts/Swatch.tsx';
import { Unknown } from '#web/core/components/FactList.tsx';
import { InstanceLink } from '#web/core/components/instances/InstanceLink.tsx';
import { InstanceShape } from '#web/core/components/instances/InstanceStatus.tsx';
import { useHeldOrder } from '#web/core/pages/overview/held-order.ts';
import { chosenRange } from '#web/core/url/chart-range.ts';
import { useChartLink } from '#web/core/url/chart-window.ts';
import { INSTANCE_SORT } from '#web/core/url/instances.ts';
import { withParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { formatBytes, formatCount } from '#web/lib/text/units.ts';
import { formatRelative } from '#web/lib/time/relative.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { usePanelInUse } from '#web/ui/usePanelInUse.ts';
import { useMember } from '../member-context.tsx';
import {
  type HolderRow,
  type PoolHistory,
  type PoolInstance,
  type PoolVolume,
  formatGrowth,
} from './pool-history.ts';

type HolderTableProps = {
  pool: PoolHistory;
  /** The position of the cursor. Null shows the latest sizes. */
  at: number | null;
  growthHead: string;
  onPoint(key: string | null): void;
};

/** The tracks do not depend on the values, so nothing moves with the cursor. On a phone, the status and the quota get a second line. */
const ROW =
  'grid grid-cols-[minmax(0,1fr)_4.5rem_5rem] items-baseline gap-x-3 px-5 md:grid-cols-[minmax(0,3fr)_minmax(0,2fr)_6rem_minmax(0,1.4fr)_6rem]';
const FIGURE = 'text-right max-md:row-start-1';
const SIZE = `${FIGURE} max-md:col-start-2`;
const GROWTH = `${FIGURE} max-md:col-start-3`;

/** Lists what holds a pool's space. It is also the legend of the chart. */
export function HolderTable({ pool, at, growthHead, onPoint }: HolderTableProps) {
  const isStacked = pool.areas.length > 0;
  const table = useRef<HTMLTableElement>(null);
  const named = pool.rows.filter(({ kind }) => kind === 'instance' || kind === 'volume');
  const order = useHeldOrder(
    named.map(({ key }) => key),
    usePanelInUse(table),
  );
  const rows = [
    ...order.flatMap((key) => named.find((row) => row.key === key) ?? []),
    ...pool.rows.filter((row) => !named.includes(row)),
  ];
  const heads = [
    ['Used by', ''],
    ['Status', 'max-md:sr-only'],
    ['Size', SIZE],
    [growthHead, GROWTH],
    ['Quota', 'text-right max-md:sr-only'],
  ];
  return (
    <table ref={table} role="table" aria-label={`What uses pool ${pool.name}`} className="block text-left">
      <thead role="rowgroup" className="block text-sm text-faint">
        <tr role="row" className={`${ROW} py-1.5`}>
          {heads.map(([head, className]) => (
            <th key={head} role="columnheader" scope="col" className={`font-normal ${className}`}>
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody role="rowgroup" className="block">
        {rows.map((row) => {
          const size = at === null ? row.sizeBytes : (row.values[at] ?? null);
          const instance = row.kind === 'instance' ? row.instance : null;
          return (
            <tr
              key={row.key}
              role="row"
              className={`${ROW} border-t border-line py-2 hover:bg-hover`}
              onPointerEnter={() => onPoint(row.key)}
              // A finger leaves when it is lifted, so its row stays highlighted until the next tap.
              onPointerLeave={({ pointerType }) => pointerType !== 'touch' && onPoint(null)}
              onFocus={() => onPoint(row.key)}
              onBlur={() => onPoint(null)}
            >
              <th role="rowheader" scope="row" className="flex items-baseline gap-2.5 font-normal">
                {isStacked && <Swatch color={row.color} />}
                <span className="min-w-0 wrap-anywhere">
                  <HolderName row={row} pool={pool} />
                </span>
              </th>
              <Cell className={`max-md:row-start-2 max-md:text-sm ${isStacked ? 'max-md:pl-5' : ''}`}>
                {instance && <Status instance={instance} />}
                {row.kind === 'volume' && <Attachments volume={row.volume} />}
                <SizeAge atMs={row.sizeAtMs} />
              </Cell>
              <Cell className={SIZE}>{size === null ? <Unknown /> : formatBytes(size)}</Cell>
              <Cell className={`${GROWTH} ${row.grewMost ? 'font-semibold' : ''}`}>
                {row.growthBytes === null ? <Unknown /> : formatGrowth(row.growthBytes)}
              </Cell>
              <Cell className="text-right max-md:col-span-2 max-md:row-start-2 max-md:text-sm max-md:text-soft">
                {instance && instance.gone === undefined && <Quota instance={instance} />}
              </Cell>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

const Cell = ({ className, children }: { className: string; children: ReactNode }) => (
  <td role="cell" className={className}>
    {children}
  </td>
);

function HolderName({ row, pool }: { row: HolderRow; pool: PoolHistory }) {
  const { cluster, view } = useMember();
  const paths = usePaths(row.kind === 'instance' ? row.instance.existedAtMs : undefined);
  const withRange = useChartLink();
  if (row.kind === 'others') return <OthersLink count={row.count} isShared={pool.isShared} />;
  if (row.kind === 'other-volumes')
    return `${formatCount(row.count)} other ${row.count === 1 ? 'volume' : 'volumes'}`;
  if (row.kind === 'volume')
    return (
      <>
        <UntrustedText text={qualifiedName(row.volume)} className="font-semibold" />{' '}
        <span className="text-faint">volume</span>
      </>
    );
  if (row.kind !== 'instance') {
    const unsized = `${formatCount(pool.unsized)} ${pool.unsized === 1 ? 'instance' : 'instances'} without a size, snapshots`;
    return (
      <span className="text-soft">
        {pool.unsized > 0 ? unsized : 'Snapshots'}, images
        {(pool.areVolumesDenied || pool.unsizedVolumes > 0) && ', volumes'} and other files
      </span>
    );
  }
  const { instance } = row;
  const details = [
    instance.type === 'virtual-machine' && 'VM',
    pool.isShared && view.snapshot.members.length > 1 && `on ${instance.member}`,
  ].filter(Boolean);
  return (
    <>
      <TextLink
        to={withRange(paths.instance(cluster, instance.project, instance.name))}
        look="name"
        className="font-semibold"
      >
        <UntrustedText text={qualifiedName(instance)} />
      </TextLink>{' '}
      <UntrustedText text={details.join(' ')} className="text-faint" />
    </>
  );
}

function OthersLink({ count, isShared }: { count: number; isShared: boolean }) {
  const { cluster, member } = useMember();
  const paths = usePaths();
  const range = chosenRange(useLocation().search);
  const list = isShared
    ? paths.instances(cluster)
    : paths.member(cluster, member.server_name, 'instances', range);
  const [pathname = '', search = ''] = list.split('?');
  const sorted = withParam(search, INSTANCE_SORT, INSTANCE_SORT.first('size'));
  return (
    <TextLink to={{ pathname, search: String(sorted) }}>
      {formatCount(count)} other {count === 1 ? 'instance' : 'instances'}
    </TextLink>
  );
}

const GONE = { moved: 'Moved away', deleted: 'Deleted' } as const;

function Status({ instance: { gone, status, lastUsedAtMs } }: { instance: PoolInstance }) {
  const { nowMs } = useMember();
  if (gone !== undefined) return <span className="text-soft">{GONE[gone]}</span>;
  if (status === undefined) return <Unknown />;
  return (
    <>
      <InstanceShape status={status} className="mr-2 inline size-3" />
      <UntrustedText text={status} />
      {/* The server reports when an instance last started, but not when it stopped. */}
      {status === 'Stopped' && lastUsedAtMs !== undefined && (
        <span className="text-faint">
          {' '}
          last started {formatRelative(Math.min(lastUsedAtMs, nowMs), nowMs)}
        </span>
      )}
    </>
  );
}

const MAX_ATTACHMENTS = 3;

function Attachments({ volume: { gone, usedBy } }: { volume: PoolVolume }) {
  if (gone !== undefined) return <span className="text-soft">Removed</span>;
  if (usedBy.length === 0) return <span className="text-soft">Not attached</span>;
  return (
    <>
      Attached to{' '}
      {usedBy.slice(0, MAX_ATTACHMENTS).map((instance, index) => (
        <Fragment key={qualifiedName(instance)}>
          {index > 0 && ', '}
          <InstanceLink instance={instance} label={qualifiedName(instance)} />
        </Fragment>
      ))}
      {usedBy.length > MAX_ATTACHMENTS && ` and ${formatCount(usedBy.length - MAX_ATTACHMENTS)} more`}
    </>
  );
}

/** The other figures on the page are at most this old. */
const RECENT_MS = 2 * MINUTE_MS;

function SizeAge({ atMs }: { atMs: number | undefined }) {
  const { nowMs } = useMember();
  const isOld = atMs !== undefined && nowMs - atMs > RECENT_MS;
  return isOld && <span className="text-faint"> · size read {formatRelative(atMs, nowMs)}</span>;
}

function Quota({ instance: { quotaBytes, status } }: { instance: PoolInstance }) {
  const missing = status === 'Unknown' ? <Unknown /> : <span className="text-faint">none</span>;
  return (
    <>
      <span aria-hidden="true" className="text-faint md:hidden">
        Quota:{' '}
      </span>
      {quotaBytes === undefined ? missing : formatBytes(quotaBytes)}
    </>
  );
}
