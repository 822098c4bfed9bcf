import type { ClusterIdentity, PartState } from '~wire/snapshot.ts';
import { type Topic, ringWords } from '../lib/ring-words.ts';
import { Moment } from './Moment.tsx';

type RingNoteProps = {
  topic: Topic;
  part: PartState;
  cluster: ClusterIdentity;
  nowMs: number;
  /** Overrides the topic's default noun in the message, for example "load". */
  what?: string;
  className?: string;
};

/** Explains why polled data is missing or stale, and how to fix it. Renders nothing if the poll succeeded. */
export function RingNote({
  topic,
  part,
  cluster,
  nowMs,
  what,
  className = 'text-sm text-soft',
}: RingNoteProps) {
  const words = ringWords(topic, part, cluster, what);
  if (words === null) return null;
  return (
    <p className={className}>
      {words}
      {part.status === 'failed' && part.observedAtMs !== null && (
        <>
          {' '}
          Last updated at <Moment atMs={part.observedAtMs} nowMs={nowMs} />.
        </>
      )}
    </p>
  );
}
