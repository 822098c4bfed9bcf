import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import type { NotePin } from './pins.ts';

export function PinnedTo({ pin: { fromMs, toMs }, nowMs }: { pin: NotePin; nowMs: number }) {
  return (
    <>
      <Timestamp atMs={fromMs} nowMs={nowMs} />
      {toMs !== null && (
        <>
          {' '}
          to <Timestamp atMs={toMs} fromMs={fromMs} nowMs={nowMs} />
        </>
      )}
    </>
  );
}
