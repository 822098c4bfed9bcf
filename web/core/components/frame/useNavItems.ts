import { useLocation } from 'react-router';
import { useInstallation } from '#web/core/api/installation.ts';
import { useViewer } from '#web/core/api/live-context.tsx';
import { type PagePaths, usePaths } from '#web/core/url/paths.ts';
import type { IconName } from '#web/ui/Icon.tsx';
import { useCluster } from '../useCluster.tsx';

/** An item is current on `to`, on the pages below it, and on the paths that match `alsoOn`. */
const item = <Name extends string>(
  name: Name,
  label: string,
  icon: IconName,
  to: string,
  alsoOn?: RegExp,
) => ({
  name,
  label,
  icon,
  to,
  alsoOn,
});

/** `scope` is undefined on pages that cover all clusters. */
const clusterItemsOf = (paths: PagePaths, key: string, scope: string | undefined) => [
  item('overview', 'Overview', 'overview', paths.cluster(key)),
  item('instances', 'Instances', 'instances', paths.instances(key)),
  item('timeline', 'Timeline', 'timeline', paths.timeline(scope), /^\/clusters\/[^/]+\/compare$/),
  item('resilience', 'Resilience', 'resilience', paths.resilience(key)),
  item('maintenance', 'Maintenance', 'maintenance', paths.maintenance(key)),
  item('wall', 'Wall', 'system', paths.wall(scope)),
];

const globalItemsOf = (paths: PagePaths) => [
  item('incidents', 'Incidents', 'incidents', paths.incidents()),
  item('add', 'Add cluster', 'add', paths.enroll),
  item('settings', 'Settings', 'settings', paths.settings()),
  item('help', 'Help', 'help', paths.help, /^\/docs(\/|$)/),
];

export type NavItem = ReturnType<typeof clusterItemsOf | typeof globalItemsOf>[number];
export type NavItemName = NavItem['name'];

/** The navigation items: pages of the current cluster and global pages. */
export function useNavItems(): { clusterItems: NavItem[]; globalItems: NavItem[] } {
  const paths = usePaths();
  const key = useCluster();
  const isViewer = useViewer()?.role === 'viewer';
  const { canAddCluster } = useInstallation();
  const scope = /^\/(timeline|wall)?$/.test(useLocation().pathname) ? undefined : key;
  return {
    // The wall also works without a cluster.
    clusterItems: clusterItemsOf(paths, key ?? '', scope).filter(
      ({ name }) => key !== undefined || name === 'wall',
    ),
    globalItems: globalItemsOf(paths).filter(
      ({ name }) => (name !== 'add' || canAddCluster) && (name !== 'settings' || !isViewer),
    ),
  };
}
