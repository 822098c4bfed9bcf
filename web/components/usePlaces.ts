import { useLocation } from 'react-router';
import { useViewer } from '../api/live-context.tsx';
import type { IconName } from '../ui/Icon.tsx';
import { usePaths } from '../url/paths.ts';
import { useCluster } from './useCluster.tsx';

export type PlaceName = 'overview' | 'instances' | 'timeline' | 'wall' | 'add' | 'settings' | 'help';

export type Place = { name: PlaceName; word: string; icon: IconName; to: string };

/** The navigation items: pages of the current cluster and global pages. */
export function usePlaces(): { ofCluster: Place[]; ofRollcall: Place[] } {
  const paths = usePaths();
  const key = useCluster();
  const viewer = useViewer();
  const isOfAll = /^\/(timeline|wall)?$/.test(useLocation().pathname);
  const place = (name: PlaceName, word: string, icon: IconName, to: string): Place => ({
    name,
    word,
    icon,
    to,
  });
  return {
    ofCluster: [
      ...(key === undefined
        ? []
        : [
            place('overview', 'Overview', 'overview', paths.cluster(key)),
            place('instances', 'Instances', 'instances', paths.instances(key)),
            place('timeline', 'Timeline', 'timeline', paths.timeline(isOfAll ? undefined : key)),
          ]),
      place('wall', 'Wall', 'system', paths.wall(isOfAll ? undefined : key)),
    ],
    ofRollcall: [
      ...(viewer?.role === 'viewer'
        ? []
        : [
            place('add', 'Add cluster', 'add', paths.enrol),
            place('settings', 'Settings', 'settings', paths.settings),
          ]),
      place('help', 'Help', 'help', paths.help),
    ],
  };
}
