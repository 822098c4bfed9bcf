import type { ReactNode } from 'react';
import { LookCount } from '../slots.tsx';
import type { ClusterDashboard } from '../useDashboard.ts';

/** Ends the line below an overview's headline. */
export function BandLookCount({
  board,
  followsSentence,
}: {
  board: ClusterDashboard;
  followsSentence: boolean;
}): ReactNode {
  const { cluster, incident } = board.view.snapshot;
  return (
    <LookCount
      prefix={followsSentence ? ' ' : ' · '}
      cluster={cluster.key}
      board={board}
      incidents={[incident]}
    />
  );
}
