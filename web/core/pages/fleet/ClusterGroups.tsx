import { type ReactNode, useId } from 'react';
import { Link } from 'react-router';
import type { ClusterSummary } from '~wire/api.ts';
import { clustersSentence } from '../../../lib/status/clusters-sentence.ts';
import { LEVEL_STYLES } from '../../../lib/status/levels.ts';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { ClusterCard } from '../../components/ClusterCard.tsx';
import { StatusShape } from '../../components/StatusShape.tsx';
import { usePaths } from '../../url/paths.ts';
import { groupByLabel } from './labels.ts';

/** With more clusters than this, only the least healthy get a card and the rest get a compact row. */
const MAX_CARDS = 12;

type ClusterGroupsProps = {
  /** Sorted by severity, highest first. */
  clusters: readonly ClusterSummary[];
  /** The label to group by. Empty for no grouping. */
  label: string;
  proxyLost: boolean;
  nowMs: number;
};

export function ClusterGroups({ clusters, label, proxyLost, nowMs }: ClusterGroupsProps) {
  const cards = new Set(
    clusters.length <= MAX_CARDS
      ? clusters
      : clusters.filter(({ level }) => level !== 'ok').slice(0, MAX_CARDS),
  );
  if (label === '') return <ClusterList clusters={clusters} cards={cards} nowMs={nowMs} heading="h2" />;
  return groupByLabel(clusters, label).map(({ value, clusters: groupClusters }) => (
    <Group
      key={value}
      title={value ?? `No ${label}`}
      sentence={clustersSentence(levelsOf(groupClusters), proxyLost)}
    >
      <ClusterList clusters={groupClusters} cards={cards} nowMs={nowMs} heading="h3" />
    </Group>
  ));
}

const levelsOf = (clusters: readonly ClusterSummary[]) => clusters.map(({ level }) => level);

type GroupProps = { title: string; sentence: string; children: ReactNode };

function Group({ title, sentence, children }: GroupProps) {
  const id = useId();
  return (
    <section aria-labelledby={id} className="flex flex-col gap-2.5">
      <header className="flex flex-wrap items-baseline gap-x-3">
        <h2 id={id} className="text-lg font-semibold">
          <UntrustedText text={title} />
        </h2>
        <p className="text-soft">{sentence}</p>
      </header>
      {children}
    </section>
  );
}

type ClusterListProps = {
  clusters: readonly ClusterSummary[];
  cards: ReadonlySet<ClusterSummary>;
  nowMs: number;
  heading: 'h2' | 'h3';
};

function ClusterList({ clusters, cards, nowMs, heading }: ClusterListProps) {
  const large = clusters.filter((cluster) => cards.has(cluster));
  const small = clusters.filter((cluster) => !cards.has(cluster));
  return (
    <>
      {large.length > 0 && (
        <ul className="grid grid-cols-[repeat(auto-fill,minmax(min(21rem,100%),1fr))] gap-3">
          {large.map((cluster) => (
            <li key={cluster.key} className="flex min-w-0">
              <ClusterCard summary={cluster} nowMs={nowMs} heading={heading} />
            </li>
          ))}
        </ul>
      )}
      {small.length > 0 && (
        <ul className="grid grid-cols-[repeat(auto-fill,minmax(min(11rem,100%),1fr))] gap-1.5">
          {small.map((cluster) => (
            <li key={cluster.key} className="flex min-w-0">
              <ClusterLine summary={cluster} />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function ClusterLine({ summary: { key, name, level } }: { summary: ClusterSummary }) {
  const paths = usePaths();
  const { shape, label } = LEVEL_STYLES[level];
  return (
    <Link
      to={paths.cluster(key)}
      className={`flex h-9 min-w-0 flex-1 items-center gap-2 rounded-sm border border-line bg-surface px-2.5 hover:border-edge hover:bg-hover ${level === 'unknown' ? 'hatched' : ''}`}
    >
      <StatusShape shape={shape} className="size-3" />
      <UntrustedText text={name} className="one-line min-w-0 flex-1" />
      <span className="text-sm text-faint">{label}</span>
    </Link>
  );
}
