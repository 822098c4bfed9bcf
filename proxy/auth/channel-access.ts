import { type Viewer, canSeeCluster } from './viewer.ts';
import type { AlertChannel } from '../config/config.ts';

/** An operator who is limited to some clusters sees only the channels that serve no other cluster. */
export const visibleChannels = (
  channels: readonly AlertChannel[],
  { role, clusters: visible }: Pick<Viewer, 'role' | 'clusters'>,
): AlertChannel[] =>
  channels.filter(
    ({ clusters }) =>
      role === 'operator' && (visible === 'all' || clusters?.every((key) => canSeeCluster(visible, key))),
  );
