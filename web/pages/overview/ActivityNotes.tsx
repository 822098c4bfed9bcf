import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { RecordedSince } from '../../components/RecordedSince.tsx';
import { PollStatusNote } from '../../components/PollStatusNote.tsx';
import { UptimeSummary } from '../../components/UptimeSummary.tsx';
import { isInAccessNotice } from '../../lib/access-topics.ts';
import { AccessNotice } from './AccessNotice.tsx';

const TOPICS = ['events', 'operations', 'warnings'] as const;

/**
 * Shows when recording started, the cluster's availability, and any activity sources that are unavailable.
 */
export const ActivityNotes = ({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) => (
  <>
    <p className="flex flex-wrap gap-x-4">
      <span>
        <RecordedSince snapshot={snapshot} nowMs={nowMs} />
      </span>
      <span>
        <UptimeSummary snapshot={snapshot} />
      </span>
    </p>
    {TOPICS.filter(
      (topic) =>
        snapshot.rings[topic].status !== 'pending' && !isInAccessNotice(topic, snapshot.rings[topic]),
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
    <AccessNotice snapshot={snapshot} />
  </>
);
