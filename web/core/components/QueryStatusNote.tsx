import type { UseQueryResult } from '@tanstack/react-query';
import type { ClusterIdentity, PartState } from '~wire/snapshot.ts';
import type { PollTopic } from '#web/lib/status/poll-messages.ts';
import { PollStatusNote } from './PollStatusNote.tsx';

export type QueryStatusNoteProps = {
  /**
   * The browser's request to the proxy. The status of the proxy's own request to the cluster is in `part`.
   */
  query: Pick<UseQueryResult, 'error' | 'data'>;
  part: PartState | undefined;
  topic: PollTopic;
  cluster: ClusterIdentity;
  nowMs: number;
  className?: string;
};

/**
 * Explains why a section is missing or stale: either the request to the proxy or the proxy's poll of the
 * cluster has not succeeded.
 */
export function QueryStatusNote({
  query,
  part,
  className = 'px-5 py-3 text-soft',
  ...rest
}: QueryStatusNoteProps) {
  if (part !== undefined) return <PollStatusNote part={part} className={className} {...rest} />;
  return (
    <p data-awaited={query.error === null || undefined} className={className}>
      {query.error === null ? 'Loading…' : `Failed to load: ${query.error.message}`}
    </p>
  );
}
