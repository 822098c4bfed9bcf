import { useQuery } from '@tanstack/react-query';
import { useLocation } from 'react-router';
import { useInstallation } from '#web/core/api/installation.ts';
import { useViewer } from '#web/core/api/live-context.tsx';
import { clustersQuery } from '#web/core/api/queries.ts';
import { type PagePaths, usePaths } from '#web/core/url/paths.ts';
import type { IconName } from '#web/ui/Icon.tsx';
import { useCluster } from '../useCluster.tsx';
import { useIsStandalone } from '../useIsStandalone.ts';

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

/** `scope` is undefined on pages whose URL names no cluster, and covers all of them. */
const clusterItemsOf = (paths: PagePaths, key: string, scope: string | undefined, coversAll: boolean) => [
  item('overview', 'Overview', 'overview', coversAll ? paths.home : paths.cluster(key)),
  item('instances', 'Instances', 'instances', paths.instances(key)),
  item('usage', 'Usage', 'usage', paths.usage(key)),
  item('activity', 'Activity', 'activity', paths.activity(scope)),
  item('incidents', 'Incidents', 'incidents', paths.incidents()),
  item('timeline', 'Timeline', 'timeline', paths.timeline(scope), /^\/clusters\/[^/]+\/(?:compare|report)$/),
  item('resilience', 'Resilience', 'resilience', paths.resilience(key)),
  item('maintenance', 'Maintenance', 'maintenance', paths.maintenance(key)),
  item('wall', 'Wall', 'system', paths.wall(scope)),
];

const globalItemsOf = (paths: PagePaths) => [
  item('add', 'Add cluster', 'add', paths.enroll),
  item('settings', 'Settings', 'settings', paths.settings()),
  item('help', 'Help', 'help', paths.help, /^\/docs(\/|$)/),
];

export type NavItem = ReturnType<typeof clusterItemsOf | typeof globalItemsOf>[number];
export type NavItemName = NavItem['name'];

const FOR_ONE_CLUSTER: ReadonlySet<NavItemName> = new Set([
  'instances',
  'usage',
  'resilience',
  'maintenance',
]);
const FOR_SEVERAL_MEMBERS: ReadonlySet<NavItemName> = new Set(['resilience', 'maintenance']);

/** Whether the page is about several clusters at once. */
export function useCoversAll(): boolean {
  const { data } = useQuery({ ...clustersQuery(), enabled: false });
  const { pathname } = useLocation();
  return (data?.clusters.length ?? 0) > 1 && ['/', '/activity', '/timeline'].includes(pathname);
}

/** The navigation items: pages of the current cluster and global pages. */
export function useNavItems(): { clusterItems: NavItem[]; globalItems: NavItem[] } {
  const paths = usePaths();
  const key = useCluster();
  const isViewer = useViewer()?.role === 'viewer';
  const { canAddCluster, clustersWithActions } = useInstallation();
  const { pathname } = useLocation();
  const { data } = useQuery({ ...clustersQuery(), enabled: false });
  const hasMaintenance =
    clustersWithActions.includes(key ?? '') ||
    data?.clusters.some((each) => each.key === key && each.maintenanceRun !== undefined) === true ||
    /^\/clusters\/[^/]+\/maintenance/.test(pathname);
  const scope = /^\/(activity|timeline|wall)?$/.test(pathname) ? undefined : key;
  const [coversAll, isStandalone] = [useCoversAll(), useIsStandalone(key)];
  const isOffered = ({ name }: NavItem): boolean => {
    // These also work without a cluster.
    if (key === undefined) return name === 'wall' || name === 'incidents';
    if (name === 'maintenance' && !hasMaintenance) return false;
    return coversAll ? !FOR_ONE_CLUSTER.has(name) : !(isStandalone && FOR_SEVERAL_MEMBERS.has(name));
  };
  return {
    clusterItems: clusterItemsOf(paths, key ?? '', scope, coversAll).filter(isOffered),
    globalItems: globalItemsOf(paths).filter(
      // The menu of clusters has Add cluster, once there is one.
      ({ name }) =>
        (name !== 'add' || (canAddCluster && key === undefined)) && (name !== 'settings' || !isViewer),
    ),
  };
}
