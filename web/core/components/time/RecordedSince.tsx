import type { SnapshotFrame } from '~wire/snapshot.ts';
import { Timestamp } from './Timestamp.tsx';

type RecordedSinceProps = { snapshot: Pick<SnapshotFrame, 'recording' | 'watchedSinceMs'>; nowMs: number };

/** Shows how far back the history goes. */
export function RecordedSince({ snapshot, nowMs }: RecordedSinceProps) {
  const { recording, watchedSinceMs } = snapshot;
  return (
    <>
      {recording.firstMs === null ? 'Monitoring since ' : 'Recorded since '}
      <Timestamp atMs={recording.firstMs ?? watchedSinceMs} nowMs={nowMs} />
    </>
  );
}
