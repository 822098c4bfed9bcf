/** Checks that the history can be opened, has safe permissions, and has enough disk space to grow. */

import { existsSync } from 'node:fs';
import { access, constants, statfs } from 'node:fs/promises';
import { Worker } from 'node:worker_threads';
import { formatBytes, formatSize } from '#core/config/values.ts';
import { shellArg } from '#core/domain/text/shell.ts';
import { type StoreLocation, historyFile } from '#core/history/location/location.ts';
import { RESTORE_ADVICE } from '#core/history/remedy.ts';
import type { Retention, StoreFailure, StoreFailureKind, StoreSize } from '#core/history/store.ts';
import { type PlannedCluster, forecast } from '#core/history/upkeep/forecast.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Result, err } from '#core/util/result.ts';
import { checkBlocks, describeBlocks } from './blocks.ts';
import { nearestExisting } from './data-directory.ts';
import { formatMode, modeOf } from './files.ts';
import { type Finding, reporterFor } from './finding.ts';
import { examineRetention } from './retention.ts';

/** With less free space than this, the disk could fill up within minutes. */
const MIN_FREE_BYTES = 100_000_000;
const EMPTY_SIZE: StoreSize = { bytes: 0, rows: {}, clusters: [] };

type ForecastInput = { retention: Retention; planned: readonly PlannedCluster[] };

/** `planned` describes the clusters for the size forecast if the history does not exist yet. */
export async function examineHistory(
  dataDir: string,
  { retention, planned }: ForecastInput,
  signal: AbortSignal,
  blocksSignal: AbortSignal = signal,
): Promise<Finding[]> {
  const file = historyFile(dataDir);
  const reporter = reporterFor(file);
  if (!existsSync(file)) {
    return [
      reporter.ok('history', 'no history yet'),
      ...(await examineDisk(dataDir, EMPTY_SIZE, { retention, planned })),
    ];
  }
  // On a busy machine, a simultaneous search for damage would make the other checks time out.
  const size = await sizeInThread(file, signal);
  const blocks = await checkBlocks(file, blocksSignal);
  const findings = [...(await examineAccess(file))];
  const damage = describeBlocks(file, blocks);
  if (damage.finding === 'problem') return [...findings, damage];
  if (!size.ok) {
    const { kind, message } = size.error;
    return [
      ...findings,
      reporter.problem('history', `the history cannot be used: ${message}`, REMEDIES[kind] ?? DEFAULT_REMEDY),
    ];
  }
  const { bytes } = size.value;
  return [
    reporter.ok('history', `readable, ${formatBytes(bytes)}`, { bytes }),
    damage,
    ...findings,
    ...examineRetention(file, size.value, retention),
    ...(await examineDisk(dataDir, size.value, { retention, planned: [] })),
  ];
}

const DEFAULT_REMEDY = `run ${INVOCATION.command} history check for details; to restore a backup see docs/history.md`;
const REMEDIES: Partial<Record<StoreFailureKind, string>> = {
  corrupt: RESTORE_ADVICE,
  newer: 'run the version of Rollcall that created it, or a later one',
  busy: 'stop the process that uses it, such as an import, and try again',
  'cannot-open':
    'chown it to the user that Rollcall runs as, start Rollcall once if an older version created it, or choose another data directory',
};

async function examineAccess(file: string): Promise<Finding[]> {
  const reporter = reporterFor(file);
  const mode = await modeOf(file);
  const open =
    mode === null || (mode & 0o077) === 0
      ? []
      : [
          reporter.warning(
            'history',
            `accessible to other users (mode ${formatMode(mode)})`,
            `chmod 600 ${shellArg(file, 'FILE')}`,
          ),
        ];
  try {
    await access(file, constants.W_OK);
    return open;
  } catch {
    const remedy = 'chown it to the user that Rollcall runs as, and run doctor as that user';
    return [...open, reporter.problem('history', 'the history is not writable', remedy)];
  }
}

/** Compares free space with the projected growth, which is capped by `history.maxSize`. */
async function examineDisk(
  dataDir: string,
  size: StoreSize,
  { retention, planned }: ForecastInput,
): Promise<Finding[]> {
  const reporter = reporterFor(dataDir);
  const free = await freeBytes(dataDir);
  if (free === null) return [];
  const full = Math.min(forecast(size, retention, planned).total, retention.maxBytes);
  const needed = Math.max(0, Math.round(full - size.bytes));
  const figures = { freeBytes: free, neededBytes: needed };
  const what = `${formatBytes(free)} free, and the history will need ${formatBytes(needed)} more`;
  const remedy = `free up disk space, or lower history.maxSize (currently ${formatSize(retention.maxBytes)})`;
  switch (classifyFreeSpace(free, needed)) {
    case 'enough':
      return [reporter.ok('disk', what, figures)];
    case 'short':
      return [reporter.warning('disk', what, remedy, figures)];
    case 'none':
      return [reporter.problem('disk', what, remedy, figures)];
  }
}

/** Returns `short` if the disk will eventually fill up, and `none` if it is full or nearly full. */
export function classifyFreeSpace(free: number, needed: number): 'enough' | 'short' | 'none' {
  if (free < Math.min(MIN_FREE_BYTES, needed)) return 'none';
  return free < needed ? 'short' : 'enough';
}

/** Free space on the file system that contains (or will contain) the directory. Null if unknown. */
async function freeBytes(directory: string): Promise<number | null> {
  try {
    const { bavail, bsize } = await statfs(nearestExisting(directory));
    return bavail * bsize;
  } catch {
    return null;
  }
}

export function sizeInThread(
  place: StoreLocation,
  signal: AbortSignal,
): Promise<Result<StoreSize, StoreFailure>> {
  const { promise, resolve } = Promise.withResolvers<Result<StoreSize, StoreFailure>>();
  const worker = new Worker(new URL('./history-thread.ts', import.meta.url), { workerData: place });
  const failed = (message: string): void => resolve(err({ kind: 'failed', message }));
  worker.once('message', resolve);
  worker.once('error', (error) => failed(error instanceof Error ? error.message : String(error)));
  worker.once('exit', () => failed('reading it timed out'));
  const terminate = (): void => void worker.terminate();
  signal.addEventListener('abort', terminate, { once: true });
  if (signal.aborted) terminate();
  return promise.finally(() => signal.removeEventListener('abort', terminate));
}
