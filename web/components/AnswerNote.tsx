import type { UseQueryResult } from '@tanstack/react-query';
import type { ClusterIdentity, PartState } from '~wire/snapshot.ts';
import type { Topic } from '../lib/ring-words.ts';
import { RingNote } from './RingNote.tsx';

export type AnswerNoteProps = {
  /** The query to the proxy. `part` is the poll state in its response. */
  answer: Pick<UseQueryResult, 'error' | 'data'>;
  part: PartState | undefined;
  topic: Topic;
  /** Overrides the topic's default noun in the message. */
  what?: string;
  cluster: ClusterIdentity;
  nowMs: number;
  className?: string;
};

/**
 * Explains why a section is missing or stale: either the request to the proxy or the proxy's poll of the
 * cluster has not succeeded.
 */
export function AnswerNote({ answer, part, className = 'px-5 py-3 text-soft', ...rest }: AnswerNoteProps) {
  if (part !== undefined) return <RingNote part={part} className={className} {...rest} />;
  return (
    <p data-awaited={answer.error === null || undefined} className={className}>
      {answer.error === null ? 'Loading…' : `Failed to load: ${answer.error.message}`}
    </p>
  );
}
