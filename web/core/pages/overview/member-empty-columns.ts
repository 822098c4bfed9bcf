/** Finds the columns of the members table that the server or the certificate cannot fill. */

import type { ClusterSnapshot, Member, PartState } from '~wire/snapshot.ts';
import { COLUMNS, type Column } from '#web/core/url/overview.ts';
import type { PollTopic } from '#web/lib/status/poll-messages.ts';

type ColumnSource = { topic: PollTopic; hasValue(member: Member): boolean };

export const COLUMN_SOURCES: Partial<Record<Column, ColumnSource>> = {
  load: { topic: 'state', hasValue: ({ vitals }) => vitals.load !== null },
  uptime: { topic: 'state', hasValue: ({ vitals }) => vitals.uptimeS !== null },
  memory: { topic: 'resources', hasValue: ({ vitals }) => vitals.memory !== null },
  available: { topic: 'resources', hasValue: ({ vitals }) => vitals.memory !== null },
  committed: { topic: 'instances', hasValue: ({ vitals }) => vitals.memory?.committedBytes !== undefined },
  'pool-free': { topic: 'pools', hasValue: ({ vitals }) => vitals.fullestPool !== null },
  storage: { topic: 'pools', hasValue: ({ vitals }) => vitals.fullestPool !== null },
  instances: { topic: 'instances', hasValue: ({ vitals }) => vitals.instances !== null },
  groups: { topic: 'groups', hasValue: ({ groups }) => groups.length > 0 },
};

export const pollOf = ({ parts, rings: slowPolls }: ClusterSnapshot, topic: PollTopic): PartState =>
  topic === 'groups' ? parts.groups : slowPolls[topic];

/** A failed poll or an untrusted certificate is a fault, which must stay visible in the table. */
const isPermanent = ({ status, failure }: PartState): boolean =>
  status === 'unsupported' || (status === 'refused' && failure?.kind !== 'untrusted');

export const emptyColumns = (snapshot: ClusterSnapshot): Column[] =>
  COLUMNS.filter((column) => {
    const source = COLUMN_SOURCES[column];
    if (source === undefined || !isPermanent(pollOf(snapshot, source.topic))) return false;
    return !snapshot.members.some((member) => source.hasValue(member));
  });
