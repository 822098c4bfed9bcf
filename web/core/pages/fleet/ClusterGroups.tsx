import { type ReactNode, useId, useRef } from 'react';
import { inOrderOfAttention } from '~domain/verdict/attention.ts';
import { hasServerRows } from '~domain/verdict/server-rows.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { useAt } from '#web/core/url/at.tsx';
import { clustersSentence } from '#web/lib/status/clusters-sentence.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { usePanelInUse } from '#web/ui/usePanelInUse.ts';
import { useHeldOrder } from '../overview/held-order.ts';
import { ClusterTable } from './ClusterTable.tsx';
import { groupByLabel } from './labels.ts';
import { ServerTable } from './ServerTable.tsx';

type ClusterGroupsProps = {
  /** In the order of attention. */
  clusters: readonly ClusterSummary[];
  /** The label to group by. Empty for no grouping. */
  label: string;
  proxyLost: boolean;
};

export function ClusterGroups({ clusters, label, proxyLost }: ClusterGroupsProps) {
  const area = useRef<HTMLElement>(null);
  const at = useAt();
  const isHeld = usePanelInUse(area) && at === 'live';
  const shown = useHeldOrder(
    clusters.map(({ key }) => key),
    isHeld,
  ).flatMap((key) => clusters.find((each) => each.key === key) ?? []);
  const headlineKey = inOrderOfAttention(clusters)[0]?.cluster.key;
  const tableOf = (title: string | null, listed: readonly ClusterSummary[]): ReactNode =>
    hasServerRows(clusters) ? (
      <ServerTable
        label={title ?? 'Servers'}
        clusters={listed}
        site={clusters}
        headlineKey={headlineKey}
        isHeld={isHeld}
      />
    ) : (
      <ClusterTable label={title ?? 'Clusters'} clusters={listed} headlineKey={headlineKey} />
    );
  return (
    <section ref={area} className="flex flex-col gap-5">
      {label === ''
        ? tableOf(null, shown)
        : groupByLabel(shown, label).map(({ value, clusters: listed }) => (
            <Group key={value} title={value ?? `No ${label}`} sentence={clustersSentence(listed, proxyLost)}>
              {tableOf(value ?? `No ${label}`, listed)}
            </Group>
          ))}
    </section>
  );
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
