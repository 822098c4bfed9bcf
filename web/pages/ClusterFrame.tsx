import { lazy } from 'react';
import { Outlet, useParams } from 'react-router';
import { useFollow } from '../api/live-context.tsx';
import { LEVEL_LOOKS } from '../lib/levels.ts';
import { StaleBanner } from '../components/StaleBanner.tsx';
import { useBoard } from '../components/useBoard.ts';
import { Suspense } from '../ui/Suspense.tsx';
import { useAt } from '../url/at.tsx';

/** Loaded lazily because it is only needed when recording fails. */
const RecordingNote = lazy(async () => ({
  default: (await import('../components/RecordingNote.tsx')).RecordingNote,
}));
const ActionRuns = lazy(async () => ({
  default: (await import('../components/actions/ActionRuns.tsx')).ActionRuns,
}));

/**
 * Layout for all cluster pages. Subscribes to live updates, even in a historical view, and warns when data is
 * stale.
 */
export function ClusterFrame() {
  const { cluster = '' } = useParams();
  useFollow(cluster);
  const live = useAt() === 'live';
  const board = useBoard(cluster);
  const { snapshot } = board.view;
  const { recording, cluster: identity, actions = [] } = snapshot;
  return (
    <div
      data-stale={board.stale || undefined}
      className="cluster-frame flex w-full flex-1 flex-col gap-4 px-3 py-4 md:px-6 md:py-5"
    >
      <p role="status" className="sr-only">
        {`Cluster ${identity.name}: ${LEVEL_LOOKS[board.verdict.level].word}`}
      </p>
      {live && <StaleBanner board={board} />}
      {live && recording.state === 'failing' && (
        <Suspense>
          <RecordingNote recording={recording} nowMs={board.nowMs} />
        </Suspense>
      )}
      <Outlet />
      {live && actions.length > 0 && (
        <Suspense>
          <ActionRuns snapshot={snapshot} nowMs={board.nowMs} />
        </Suspense>
      )}
    </div>
  );
}
