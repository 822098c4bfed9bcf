import { lazy } from 'react';
import { isReadingFresh } from '~domain/freshness.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { isInAccessNotice } from '#web/lib/access/access-topics.ts';
import { explainingOutage } from '#web/lib/status/explaining-outage.ts';
import type { PollTopic } from '#web/lib/status/poll-messages.ts';
import { Suspense } from '#web/ui/Suspense.tsx';
import { pollOf } from './member-empty-columns.ts';

const PollStatusNote = lazy(async () => ({
  default: (await import('#web/core/components/PollStatusNote.tsx')).PollStatusNote,
}));

type MissingNotesProps = {
  snapshot: ClusterSnapshot;
  topics: readonly PollTopic[];
  nowMs: number;
  className: string;
};

/** Explains why some data is unavailable. Sources that are still loading get no note. */
export function MissingNotes({ snapshot, topics, nowMs, className }: MissingNotesProps) {
  const { cluster, rings: slowPolls } = snapshot;
  const missing = topics
    .map((topic) => ({ topic, part: pollOf(snapshot, topic) }))
    .filter(({ part }) => part.status !== 'pending' && (part.status !== 'ok' || part.failure !== null))
    .filter(({ topic, part }) => !isInAccessNotice(topic, part) && !explainingOutage(part, snapshot))
    // Skip the note if only some members failed and the others have fresh metrics.
    .filter(
      ({ topic, part }) =>
        topic === 'groups' ||
        part.status === 'ok' ||
        !isReadingFresh(part.observedAtMs, slowPolls[topic], nowMs),
    );
  if (missing.length === 0) return null;
  return (
    <div className={`panel-notes shrink-0 px-5 ${className}`}>
      <Suspense fallback={<p>&nbsp;</p>}>
        {missing.map(({ topic, part }) => (
          <PollStatusNote key={topic} topic={topic} part={part} cluster={cluster} nowMs={nowMs} />
        ))}
      </Suspense>
    </div>
  );
}
