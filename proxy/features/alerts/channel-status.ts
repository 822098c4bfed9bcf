/** Tracks the last delivery and the last error of each channel. */
import type { StoredChannelStatus } from '../../history/stored/alert-records.ts';
import type { Attempt } from './outbox.ts';
import type { RecordBuffer } from './record-buffer.ts';
import { statusRecord } from './records.ts';

export type ChannelStatuses = {
  load(stored: readonly StoredChannelStatus[]): void;
  /** Undefined if nothing was ever sent to the channel. */
  get(name: string): StoredChannelStatus | undefined;
  record(name: string, attempt: Attempt): void;
};

export function createChannelStatuses(buffer: RecordBuffer, now: () => number): ChannelStatuses {
  let statuses = new Map<string, StoredChannelStatus>();
  return {
    load(stored) {
      statuses = new Map(stored.map((status) => [status.name, status]));
    },
    get: (name) => statuses.get(name),
    record(name, attempt) {
      const atMs = now();
      const status: StoredChannelStatus = {
        ...statuses.get(name),
        name,
        problem: attempt.state === 'retry' ? attempt.reason : null,
        ...(attempt.state === 'delivered'
          ? { lastDeliveredAtMs: atMs }
          : { lastError: { atMs, message: attempt.reason } }),
      };
      statuses.set(name, status);
      buffer.put([statusRecord(status, atMs)]);
    },
  };
}
