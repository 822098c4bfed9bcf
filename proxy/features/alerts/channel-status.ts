/** Tracks the last delivery and the last error of each channel. */
import type { AlertChannel } from '../../core/config/config.ts';
import type { StoredChannelStatus } from '../../core/history/stored/alert-records.ts';
import type { Attempt } from './outbox.ts';
import type { RecordBuffer } from './record-buffer.ts';
import { deleted, statusRecord } from './records.ts';
import { findRenames, fingerprintOf } from './renamed-channels.ts';

export type ChannelStatuses = {
  load(stored: readonly StoredChannelStatus[]): void;
  /** Undefined if nothing was ever sent to the channel. */
  get(name: string): StoredChannelStatus | undefined;
  record(channel: AlertChannel, attempt: Attempt): void;
  /** Moves the status of each renamed channel to its new name, and maps the old names to the new ones. */
  applyRenames(channels: readonly AlertChannel[]): Map<string, string>;
  /** The new name of a channel that `applyRenames` recognized. */
  successorOf(name: string): string | undefined;
};

export function createChannelStatuses(buffer: RecordBuffer, now: () => number): ChannelStatuses {
  let statuses = new Map<string, StoredChannelStatus>();
  const successors = new Map<string, string>();
  const save = (status: StoredChannelStatus): void => {
    statuses.set(status.name, status);
    buffer.put([statusRecord(status, now())]);
  };
  return {
    load(stored) {
      statuses = new Map(stored.map((status) => [status.name, status]));
    },
    get: (name) => statuses.get(name),
    record(channel, attempt) {
      const { name } = channel;
      const atMs = now();
      save({
        ...statuses.get(name),
        name,
        fingerprint: fingerprintOf(channel),
        problem: attempt.state === 'retry' ? attempt.reason : null,
        ...(attempt.state === 'delivered'
          ? { lastDeliveredAtMs: atMs }
          : { lastError: { atMs, message: attempt.reason } }),
      });
    },
    applyRenames(channels) {
      const renames = findRenames([...statuses.values()], channels);
      for (const [before, name] of renames) {
        const status = { name: before, problem: null, ...statuses.get(before) };
        statuses.delete(before);
        buffer.put([deleted(statusRecord(status, now()))]);
        save({ ...status, name });
        successors.set(before, name);
      }
      return renames;
    },
    successorOf: (name) => successors.get(name),
  };
}
