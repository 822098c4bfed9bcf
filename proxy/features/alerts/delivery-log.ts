/** Records each notification on its incident. */

import type { StoredMessage } from '#core/history/stored/alert-records.ts';
import { type StoredDelivery, deliveryKind } from '#core/history/stored/incident-records.ts';
import type { RecordBuffer } from './record-buffer.ts';
import { aliasRecord, deleted, deliveryRecord } from './records.ts';

export type DeliveryState = Pick<StoredDelivery, 'state' | 'finishedAtMs' | 'error'>;

export const QUEUED: DeliveryState = { state: 'queued', finishedAtMs: null, error: null };

export type DeliveryLog = {
  record(queued: StoredMessage, result: DeliveryState): void;
  remove(queued: StoredMessage): void;
  /** Moves the deliveries and the URL of a duplicate incident to the incident that was kept. */
  redirect(duplicateId: string, keptId: string): void;
};

export function deliveryOf(
  { channel, message, problems }: StoredMessage,
  result: DeliveryState,
): StoredDelivery {
  const { id: messageId, kind, atMs, title, text } = message;
  return { messageId, channel, atMs, title, text, ...result, kind, ...(problems && { problems }) };
}

export function createDeliveryLog(buffer: RecordBuffer, now: () => number): DeliveryLog {
  const aliases = new Map<string, string>();
  const recordsOf = (queued: StoredMessage, result: DeliveryState) => {
    // An incident that was created from an adopted alert has the ID of that alert.
    const id = queued.incident ?? queued.message.alert?.id;
    return id === undefined ? [] : [deliveryRecord(aliases.get(id) ?? id, deliveryOf(queued, result))];
  };
  return {
    record: (queued, result) => buffer.put(recordsOf(queued, result)),
    remove: (queued) => buffer.put(recordsOf(queued, QUEUED).map(deleted)),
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
