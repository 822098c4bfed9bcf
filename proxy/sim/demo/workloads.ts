/** Turns an instance's job into its usage over time. The history and the live cluster read the same curves. */

import type { Curve, Workload } from '../instances/instance.ts';
import type { SeriesName } from '../instances/series.ts';
import { hashOf } from '../random.ts';
import type { CompanyInstance, Job, Range } from './company.ts';
import { LOG_SERVER, logGrowthOf } from './log-growth.ts';
import { activityOf } from './schedules.ts';
import { DAY_MS, MINUTE_MS } from './time.ts';

const GIB = 2 ** 30;
/** Memory and processes follow the activity with this delay. */
const SETTLE_MS = 4 * MINUTE_MS;
const IDLE_IO_SHARE = 0.002;
/** The daily growth of an ordinary root disk, as a share of its size. */
const DAILY_GROWTH = 0.0002;

/** Applies if a user starts an instance that the company keeps stopped. */
const IDLE: Job = {
  schedule: 'steady',
  cores: [0.01, 0.05],
  memoryGiB: [0.6, 0.7],
  io: [0.01, 0.01, 0, 0.02],
};

export function workloadOf({ name, sizeGB, job }: CompanyInstance, startedAtMs: number): Workload {
  const { schedule, cores, memoryGiB, io } = job ?? IDLE;
  const activity = activityOf(schedule, hashOf(name));
  const rate =
    ([idle, busy]: Range): Curve =>
    (fromMs, toMs) =>
      idle + (busy - idle) * activity(fromMs, toMs);
  const gauge =
    ([idle, busy]: Range): Curve =>
    (fromMs, toMs) =>
      Math.round(idle + (busy - idle) * activity(fromMs - SETTLE_MS, toMs));
  const traffic = (megabytes: number): Curve => rate([megabytes * 1e6 * IDLE_IO_SHARE, megabytes * 1e6]);
  const swapBytes = memoryGiB[0] > 8 ? 48 * 2 ** 20 : 0;
  const growthAt =
    name === LOG_SERVER
      ? logGrowthOf(startedAtMs)
      : (atMs: number): number =>
          job === null ? 0 : (sizeGB * DAILY_GROWTH * (atMs - startedAtMs)) / DAY_MS;
  return {
    cpuCores: rate(cores),
    memoryBytes: gauge([memoryGiB[0] * GIB, memoryGiB[1] * GIB]),
    sizeBytes: (atMs) => Math.round((sizeGB + growthAt(atMs)) * 1e9),
    series: {
      receivedBytesPerSecond: traffic(io[0]),
      sentBytesPerSecond: traffic(io[1]),
      readBytesPerSecond: traffic(io[2]),
      writtenBytesPerSecond: traffic(io[3]),
      swapBytes: () => swapBytes,
      processes: gauge([18 + 5 * memoryGiB[0], 20 + 5 * memoryGiB[0] + 25 * cores[1]]),
    } satisfies Record<SeriesName, Curve>,
  };
}
