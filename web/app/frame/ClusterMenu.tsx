import { termsOf } from '~domain/members/terms.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { useInstallation } from '#web/core/api/installation.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { styleOfCluster } from '#web/lib/status/cluster-style.ts';
import { Button, ButtonLink } from '#web/ui/Button.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { Popover, closePopover } from '#web/ui/Popover.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** `current` is null on pages that cover all clusters. */
type ClusterMenuProps = { current: string | null; name: string; clusters: readonly ClusterSummary[] };

/** Shows the current cluster and lets the user switch to another. */
export function ClusterMenu({ current, name, clusters }: ClusterMenuProps) {
  const paths = usePaths();
  const { canAddCluster } = useInstallation();
  const isStandalone = clusters.some(({ key, standalone }) => key === current && standalone);
  const more = [
    ...(clusters.length > 1 ? [{ to: paths.home, label: 'All clusters' }] : []),
    ...(canAddCluster ? [{ to: paths.enroll, label: 'Add cluster' }] : []),
  ];
  return (
    <div className="flex min-w-0">
      <Button look="ghost" popoverTarget="cluster-switcher" className="h-7 font-semibold">
        <span className="sr-only">{termsOf(isStandalone).Cluster}: </span>
        <UntrustedText text={name} className="one-line" />
        <Icon name="chevron" className="text-faint" />
      </Button>
      <Popover id="cluster-switcher" role="navigation" label="Clusters" className="min-w-64">
        {clusters.map((cluster) => (
          <ButtonLink
            look="menu"
            key={cluster.key}
            to={paths.cluster(cluster.key)}
            aria-current={cluster.key === current || undefined}
            onClick={closePopover}
          >
            <StatusShape shape={styleOfCluster(cluster).shape} />
            <UntrustedText text={cluster.name} className="one-line min-w-0 flex-1" />
            <span className="text-sm font-normal text-faint">{styleOfCluster(cluster).label}</span>
          </ButtonLink>
        ))}
        <div className="sticky -bottom-1.5 mt-1 border-t border-line bg-surface py-1 empty:hidden">
          {more.map(({ to, label }) => (
            <ButtonLink look="menu" key={to} to={to} onClick={closePopover} className="text-accent">
              {label}
            </ButtonLink>
          ))}
        </div>
      </Popover>
    </div>
  );
}
