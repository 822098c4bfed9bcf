import type { ReactNode } from 'react';
import { LookCount } from '../slots.tsx';
import type { ClusterDashboard } from '../useDashboard.ts';

/** Ends the line below an overview's headline. An incident keeps rewriting that line, which would move the link. */
export function BandLookCount({
  board,
  followsSentence,
}: {
  board: ClusterDashboard;
  followsSentence: boolean;
}): ReactNode {
  const { cluster, incident } = board.view.snapshot;
  if (board.verdict.level !== 'ok' || incident !== undefined) return null;
  return (
    <LookCount
      prefix={followsSentence ? ' ' : ' · '}
      cluster={cluster.key}
      board={board}
      incidents={[incident]}
    />
  );
}
