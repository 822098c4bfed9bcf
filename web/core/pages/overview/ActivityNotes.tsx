import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { PollStatusNote } from '#web/core/components/PollStatusNote.tsx';
import { isInAccessNotice } from '#web/lib/access/access-topics.ts';
import { explainingOutage } from '#web/lib/status/explaining-outage.ts';

const TOPICS = ['events', 'operations', 'warnings'] as const;

type NotesProps = { snapshot: ClusterSnapshot; nowMs: number };

/** Lists the activity sources that are unavailable. Empty if there are none. */
export const SourceNotes = ({ snapshot, nowMs }: NotesProps) => (
  <footer className="shrink-0 border-t border-line px-5 py-2 text-sm text-faint empty:hidden">
    {TOPICS.filter(
      (topic) =>
        snapshot.rings[topic].status !== 'pending' &&
        !isInAccessNotice(topic, snapshot.rings[topic]) &&
        !explainingOutage(snapshot.rings[topic], snapshot),
    ).map((topic) => (
      <PollStatusNote
        key={topic}
        topic={topic}
        part={snapshot.rings[topic]}
        cluster={snapshot.cluster}
        nowMs={nowMs}
        className=""
      />
    ))}
  </footer>
);
