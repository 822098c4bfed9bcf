import type { ClusterSummary } from '~wire/api.ts';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { styleOfCluster } from '#web/lib/status/cluster-style.ts';
import { STATE_LABELS } from '#web/lib/status/member-counts.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { Meter } from '#web/ui/Meter.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { ClusterVersion, RunningInstances } from './cluster-facts.tsx';
import { ClusterStatus } from './ClusterStatus.tsx';

/** The widths are fixed, so that the tables of several groups line up and a fault does not move a column. */
const COLUMNS = [
  ['Name', 'md:w-[18%]'],
  ['Status', ''],
  ['Servers', 'md:w-[19%]'],
  ['Instances', 'md:w-28'],
  ['Memory', 'md:w-24 xl:w-28'],
  ['Fullest pool', 'md:w-24 xl:w-28'],
  ['Version', 'max-xl:hidden xl:w-32'],
] as const;

const CELL = 'md:px-3 md:py-2 md:first:pl-5 md:last:pr-5';
const MISSING = <span className="text-faint max-md:hidden">–</span>;

type ClusterTableProps = {
  label: string;
  clusters: readonly ClusterSummary[];
  /** The key of the cluster whose problem is the page's headline. */
  headlineKey: string | undefined;
};

/** On a phone, each row is stacked. */
export function ClusterTable({ label, clusters, headlineKey }: ClusterTableProps) {
  return (
    <div className="panel overflow-hidden rounded-md border border-line bg-surface">
      <table aria-label={label} className="w-full table-fixed text-left max-md:block">
        <thead className="bg-sunken text-sm text-faint max-md:hidden">
          <tr>
            {COLUMNS.map(([name, className]) => (
              <th key={name} scope="col" className={`px-3 py-1.5 font-normal first:pl-5 ${className}`}>
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody className="max-md:block">
          {clusters.map((cluster) => (
            <Row key={cluster.key} cluster={cluster} isInHeadline={cluster.key === headlineKey} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Row({ cluster, isInHeadline }: { cluster: ClusterSummary; isInHeadline: boolean }) {
  const { key, name, level, usage } = cluster;
  const { shape } = styleOfCluster(cluster);
  return (
    <tr
      className={`border-t border-line align-baseline max-md:flex max-md:flex-wrap max-md:gap-x-4 max-md:gap-y-1 max-md:px-4 max-md:py-3 max-md:first:border-t-0 ${level === 'ok' ? 'hover:bg-hover' : `${TONES[shape]} tint-tone`}`}
    >
      <th scope="row" className={`${CELL} font-semibold wrap-anywhere max-md:w-full`}>
        <TextLink look="name" to={usePaths().cluster(key)}>
          <UntrustedText text={name} />
        </TextLink>
      </th>
      <td className={`${CELL} max-md:w-full`}>
        <ClusterStatus cluster={cluster} isStepInHeadline={isInHeadline} />
      </td>
      <td className={`${CELL} max-md:w-full`}>
        <MemberCells cluster={cluster} />
      </td>
      <td className={CELL}>
        <RunningInstances cluster={cluster} fallback={MISSING} />
      </td>
      <td className={CELL}>
        <Percent label="memory" percent={usage?.memoryPercent ?? null} />
      </td>
      <td className={CELL}>
        <Percent label="fullest pool" percent={usage?.poolPercent ?? null} />
      </td>
      <td className={`${CELL} text-soft max-xl:hidden`}>
        {cluster.product === null && MISSING}
        <ClusterVersion cluster={cluster} />
      </td>
    </tr>
  );
}

/** One icon for each member, by failure domain. */
function MemberCells({ cluster: { memberGroups = [] } }: { cluster: ClusterSummary }) {
  if (memberGroups.length === 0) return MISSING;
  return (
    <div className="flex flex-wrap gap-x-3 gap-y-1">
      {memberGroups.map(({ domain, members, omitted = [] }) => {
        const states = [
          ...members.map(({ name, state }) => `${name} ${STATE_LABELS[state]}`),
          ...omitted.map(({ state, count }) => `${formatCount(count)} ${STATE_LABELS[state]}`),
        ];
        const prefix = memberGroups.length > 1 ? `${domain}: ` : '';
        return (
          <span
            key={domain}
            role="img"
            aria-label={prefix + states.join(', ')}
            className="flex flex-wrap items-center"
          >
            {members.map(({ name, state }, index) => (
              <span key={name} title={prefix + states[index]}>
                <StatusShape shape={state} className="inline size-3.5 align-[-0.125em]" />
              </span>
            ))}
            {omitted.map(({ state, count }) => (
              <span key={state} className="ml-1 text-sm whitespace-nowrap text-soft">
                <StatusShape shape={state} className="inline size-3.5 align-[-0.125em]" />{' '}
                {formatCount(count)}
              </span>
            ))}
          </span>
        );
      })}
    </div>
  );
}

function Percent({ label, percent }: { label: string; percent: number | null }) {
  if (percent === null) return MISSING;
  return (
    <span className="whitespace-nowrap">
      <Meter share={percent / 100} className="mr-2 w-8 max-md:hidden xl:w-10 [&>span]:bg-soft" />
      <span className="text-soft md:hidden">{label} </span>
      {percent}%
    </span>
  );
}
