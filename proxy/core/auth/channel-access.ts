import { type Viewer, canSeeCluster } from './viewer.ts';

/** An operator who is limited to some clusters sees only the channels that serve no other cluster. */
export const visibleChannels = <Channel extends { clusters: readonly string[] | null }>(
  channels: readonly Channel[],
  { role, clusters: visible }: Pick<Viewer, 'role' | 'clusters'>,
): Channel[] =>
  channels.filter(
    ({ clusters }) =>
      role === 'operator' && (visible === 'all' || clusters?.every((key) => canSeeCluster(visible, key))),
  );
