import { type ReactNode, useId } from 'react';
import type { ClusterSummary } from '~wire/api.ts';
import { clustersSentence } from '#web/lib/status/clusters-sentence.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { ClusterTable } from './ClusterTable.tsx';
import { groupByLabel } from './labels.ts';

type ClusterGroupsProps = {
  /** In the order of attention. */
  clusters: readonly ClusterSummary[];
  /** The label to group by. Empty for no grouping. */
  label: string;
  proxyLost: boolean;
};

export function ClusterGroups({ clusters, label, proxyLost }: ClusterGroupsProps) {
  if (label === '') return <ClusterTable label="Clusters" clusters={clusters} />;
  return groupByLabel(clusters, label).map(({ value, clusters: groupClusters }) => (
    <Group key={value} title={value ?? `No ${label}`} sentence={clustersSentence(groupClusters, proxyLost)}>
      <ClusterTable label={value ?? `No ${label}`} clusters={groupClusters} />
    </Group>
  ));
}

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
