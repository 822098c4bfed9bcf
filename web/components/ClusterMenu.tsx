import type { MouseEvent } from 'react';
import type { ClusterSummary } from '~wire/api.ts';
import { Link } from 'react-router';
import { useInstallation } from '../api/installation.ts';
import { LEVEL_STYLES } from '../lib/levels.ts';
import { usePaths } from '../url/paths.ts';
import { UntrustedText } from '../ui/UntrustedText.tsx';
import { Icon } from '../ui/Icon.tsx';
import { StatusShape } from './StatusShape.tsx';

type ClusterMenuProps = { current: string; name: string; clusters: readonly ClusterSummary[] };

/** Shows the current cluster and lets the user switch to another. */
export function ClusterMenu({ current, name, clusters }: ClusterMenuProps) {
  const paths = usePaths();
  const { canAddCluster } = useInstallation();
  const more = [
    ...(clusters.length > 1 ? [{ to: paths.home, label: 'All clusters' }] : []),
    ...(canAddCluster ? [{ to: paths.enrol, label: 'Add cluster' }] : []),
  ];
  const closeMenu = ({ currentTarget }: MouseEvent<HTMLElement>): void =>
    currentTarget.closest('nav')?.hidePopover();
  return (
    <div className="flex min-w-0">
      <button
        type="button"
        popoverTarget="clusters"
        className="flex min-w-0 items-center gap-1 rounded-sm px-1.5 py-0.5 font-semibold hover:bg-hover"
      >
        <span className="sr-only">Cluster: </span>
        <UntrustedText text={name} className="one-line" />
        <Icon name="chevron" className="text-faint" />
      </button>
      <nav id="clusters" popover="auto" aria-label="Clusters" className="popover-menu min-w-64">
        {clusters.map((cluster) => (
          <Link
            key={cluster.key}
            to={paths.cluster(cluster.key)}
            aria-current={cluster.key === current || undefined}
            onClick={closeMenu}
            className="flex items-center gap-2.5 rounded-sm px-2.5 py-1.5 hover:bg-hover aria-[current]:font-semibold"
          >
            <StatusShape shape={LEVEL_STYLES[cluster.level].shape} />
            <UntrustedText text={cluster.name} className="one-line min-w-0 flex-1" />
            <span className="text-sm font-normal text-faint">{LEVEL_STYLES[cluster.level].label}</span>
          </Link>
        ))}
        <div className="sticky -bottom-1.5 mt-1 border-t border-line bg-surface py-1 empty:hidden">
          {more.map(({ to, label }) => (
            <Link
              key={to}
              to={to}
              onClick={closeMenu}
              className="block px-2.5 py-1.5 text-accent hover:underline"
            >
              {label}
            </Link>
          ))}
        </div>
      </nav>
    </div>
  );
}
