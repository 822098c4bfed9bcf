/** Tracks the last delivery and the last error of each channel. */

import { isDeepStrictEqual } from 'node:util';
import type { AlertChannel } from '#core/config/config.ts';
import type { StoredChannelStatus } from '#core/history/stored/alert-records.ts';
import type { ReportedFailure } from './failure-reports.ts';
import {
  type Attempt,
  type FailedAttempt,
  describeFailures,
  isFailure,
  recipientsOf,
  updateFailures,
} from './recipients.ts';
import type { RecordBuffer } from './record-buffer.ts';
import { deleted, statusRecord } from './records.ts';
import { findRenames, fingerprintOf } from './renamed-channels.ts';

export type ChannelStatuses = {
  load(stored: readonly StoredChannelStatus[]): void;
  /** Undefined if nothing was ever sent to the channel. */
  get(name: string): StoredChannelStatus | undefined;
  /** The recipients whose last attempt is being retried, or whose address was rejected. */
  failuresOf(channel: AlertChannel): FailedAttempt[];
  record(channel: AlertChannel, attempts: readonly Attempt[]): void;
  /** Keeps the failures that the other channels have been told of. */
  setReported(name: string, reported: readonly ReportedFailure[]): void;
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
  const failuresOf = (channel: AlertChannel): FailedAttempt[] =>
    statuses
      .get(channel.name)
      ?.failures?.filter(({ recipient }) => recipientsOf(channel).includes(recipient)) ?? [];
  return {
    load(stored) {
      statuses = new Map(stored.map((status) => [status.name, status]));
    },
    get: (name) => statuses.get(name),
    failuresOf,
    record(channel, attempts) {
      const { name } = channel;
      const atMs = now();
      const failed = attempts.filter(isFailure);
      const all = updateFailures(failuresOf(channel), attempts);
      const message = failed.length === 0 ? null : describeFailures(all, channel);
      save({
        ...statuses.get(name),
        name,
        fingerprint: fingerprintOf(channel),
        failures: all.filter(({ state, isAboutAddress }) => state === 'retry' || isAboutAddress),
        ...(failed.length < attempts.length && { lastDeliveredAtMs: atMs }),
        ...(message !== null && { lastError: { atMs, message } }),
      });
    },
    setReported(name, reported) {
      const status = statuses.get(name);
      if (status !== undefined && !isDeepStrictEqual(status.reported ?? [], reported))
        save({ ...status, reported: [...reported] });
    },
    applyRenames(channels) {
      const renames = findRenames([...statuses.values()], channels);
      for (const [before, name] of renames) {
        const status = { name: before, ...statuses.get(before) };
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
