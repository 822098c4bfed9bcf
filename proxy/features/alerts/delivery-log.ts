/** Records each notification on its incident. */
import type { StoredMessage } from '../../core/history/stored/alert-records.ts';
import { type StoredDelivery, deliveryKind } from '../../core/history/stored/incident-records.ts';
import type { Attempt } from './outbox.ts';
import type { RecordBuffer } from './record-buffer.ts';
import { aliasRecord, deleted, deliveryRecord } from './records.ts';

export type DeliveryLog = {
  /** `attempt` is null for a message that was just queued. */
  record(queued: StoredMessage, attempt: Attempt | null): void;
  remove(queued: StoredMessage): void;
  /** Moves the deliveries and the URL of a duplicate incident to the incident that was kept. */
  redirect(duplicateId: string, keptId: string): void;
};

export function deliveryOf(
  { channel, message, problems }: StoredMessage,
  attempt: Attempt | null,
  nowMs: number,
): StoredDelivery {
  const { id: messageId, kind, atMs, title, text } = message;
  const state = attempt === null || attempt.state === 'retry' ? 'queued' : attempt.state;
  const finishedAtMs = state === 'queued' ? null : nowMs;
  const error = attempt !== null && 'reason' in attempt ? attempt.reason : null;
  return {
    messageId,
    channel,
    atMs,
    title,
    text,
    state,
    finishedAtMs,
    error,
    kind,
    ...(problems && { problems }),
  };
}

export function createDeliveryLog(buffer: RecordBuffer, now: () => number): DeliveryLog {
  const aliases = new Map<string, string>();
  const recordsOf = (queued: StoredMessage, attempt: Attempt | null) => {
    // An incident that was created from an older version's alert has the ID of that alert.
    const id = queued.incident ?? queued.message.alert?.id;
    return id === undefined
      ? []
      : [deliveryRecord(aliases.get(id) ?? id, deliveryOf(queued, attempt, now()))];
  };
  return {
    record: (queued, attempt) => buffer.put(recordsOf(queued, attempt)),
    remove: (queued) => buffer.put(recordsOf(queued, null).map(deleted)),
    redirect(duplicateId, keptId) {
      if (aliases.has(duplicateId)) return;
      aliases.set(duplicateId, keptId);
      const deliveries = buffer.buffered({ kinds: [deliveryKind(duplicateId)] });
      buffer.put([
        aliasRecord(duplicateId, keptId, now()),
        ...deliveries.flatMap((record) => [deleted(record), { ...record, kind: deliveryKind(keptId) }]),
      ]);
    },
  };
}
