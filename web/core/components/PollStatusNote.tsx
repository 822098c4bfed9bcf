import { useQuery } from '@tanstack/react-query';
import type { ClusterIdentity, PartState } from '~wire/snapshot.ts';
import { explainingOutage } from '#web/lib/status/explaining-outage.ts';
import { type PollTopic, outageMessage, pollStatusMessage } from '#web/lib/status/poll-messages.ts';
import { DocLink } from '#web/ui/DocLink.tsx';
import { useInvocation } from '../api/installation.ts';
import { clusterQuery } from '../api/queries.ts';
import { useAt } from '../url/at.tsx';
import { Timestamp } from './time/Timestamp.tsx';

type PollStatusNoteProps = {
  topic: PollTopic;
  part: PartState;
  cluster: ClusterIdentity;
  nowMs: number;
  /** Replaces the default name of the missing data in the message, for example with "load". */
  subject?: string;
  className?: string;
};

/** Explains why polled data is missing or stale, and how to fix it. Renders nothing if the poll succeeded. */
export function PollStatusNote({
  topic,
  part,
  cluster,
  nowMs,
  subject,
  className = 'text-sm text-soft',
}: PollStatusNoteProps) {
  const message = pollStatusMessage(topic, part, cluster, useInvocation(), subject);
  const { data: view } = useQuery({ ...clusterQuery(cluster.key, useAt()), enabled: false });
  if (message === null) return null;
  return (
    <p className={className}>
      {view && explainingOutage(part, view.snapshot) ? outageMessage(topic, subject) : message}
      {/* The time of the events is that of the connection, not of the last event. */}
      {part.status === 'failed' && topic !== 'events' && part.observedAtMs !== null && (
        <>
          {' '}
          Last updated at <Timestamp atMs={part.observedAtMs} nowMs={nowMs} />.
        </>
      )}
      {part.status === 'refused' && (
        <>
          {' '}
          {part.failure?.kind === 'untrusted' ? (
            <DocLink page="enrollment#renew-the-client-certificate">How to renew the certificate</DocLink>
          ) : (
            <DocLink page="enrollment#which-token">How to grant access</DocLink>
          )}
        </>
      )}
    </p>
  );
}
