import { useLocation } from 'react-router';
import { useInstallation } from '../api/installation.ts';
import { useViewer } from '../api/live-context.tsx';
import type { IconName } from '../ui/Icon.tsx';
import { usePaths } from '../url/paths.ts';
import { useCluster } from './useCluster.tsx';

export type NavItemName =
  | 'overview'
  | 'instances'
  | 'timeline'
  | 'wall'
  | 'incidents'
  | 'add'
  | 'settings'
  | 'help';

export type NavItem = { name: NavItemName; label: string; icon: IconName; to: string };

/** The navigation items: pages of the current cluster and global pages. */
export function useNavItems(): { clusterItems: NavItem[]; globalItems: NavItem[] } {
  const paths = usePaths();
  const key = useCluster();
  const viewer = useViewer();
  const { canAddCluster } = useInstallation();
  const isAllClustersPage = /^\/(timeline|wall)?$/.test(useLocation().pathname);
  const navItem = (name: NavItemName, label: string, icon: IconName, to: string): NavItem => ({
    name,
    label,
    icon,
    to,
  });
  return {
    clusterItems: [
      ...(key === undefined
        ? []
        : [
            navItem('overview', 'Overview', 'overview', paths.cluster(key)),
            navItem('instances', 'Instances', 'instances', paths.instances(key)),
            navItem('timeline', 'Timeline', 'timeline', paths.timeline(isAllClustersPage ? undefined : key)),
          ]),
      navItem('wall', 'Wall', 'system', paths.wall(isAllClustersPage ? undefined : key)),
    ],
    globalItems: [
      navItem('incidents', 'Incidents', 'incidents', paths.incidents),
      ...(canAddCluster ? [navItem('add', 'Add cluster', 'add', paths.enrol)] : []),
      ...(viewer?.role === 'viewer' ? [] : [navItem('settings', 'Settings', 'settings', paths.settings)]),
      navItem('help', 'Help', 'help', paths.help),
    ],
  };
}
