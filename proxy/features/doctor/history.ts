/** Checks that the history can be opened, has safe permissions, and has enough disk space to grow. */
import { existsSync } from 'node:fs';
import { access, constants, statfs } from 'node:fs/promises';
import { Worker } from 'node:worker_threads';
import { formatBytes, formatSize } from '../../config/values.ts';
import { type PlannedCluster, forecast } from '../../history/forecast.ts';
import { type Place, type PostgresPlace, historyFile, nameOfPlace } from '../../history/place.ts';
import type { Retention, StoreFailure, StoreFailureKind, StoreSize } from '../../history/store.ts';
import { type Result, err } from '../../result.ts';
import { nearestOf } from './data-directory.ts';
import { formatMode, modeOf } from './files.ts';
import { type Finding, about } from './finding.ts';

/** Below this, the disk could fill up within minutes. */
const LEAST_FREE_BYTES = 100_000_000;
const NOTHING: StoreSize = { bytes: 0, rows: {}, clusters: [] };

type Expected = { retention: Retention; planned: readonly PlannedCluster[] };

/** `planned` describes the clusters for the size forecast if the history does not exist yet. */
export async function examineHistory(
  dataDir: string,
  { retention, planned }: Expected,
  signal: AbortSignal,
): Promise<Finding[]> {
  const file = historyFile(dataDir);
  const here = about(file);
  if (!existsSync(file)) {
    return [
      here.ok('history', 'no history yet'),
      ...(await examineDisk(dataDir, NOTHING, { retention, planned })),
    ];
  }
  const size = await sizeInThread(file, signal);
  const findings = [...(await examineAccess(file))];
  if (!size.ok) {
    const { kind, message } = size.error;
    return [
      ...findings,
      here.problem('history', `the history cannot be used: ${message}`, REMEDIES[kind] ?? LOOK),
    ];
  }
  const { bytes } = size.value;
  return [
    here.ok('history', `readable, ${formatBytes(bytes)}`, { bytes }),
    ...findings,
    ...(await examineDisk(dataDir, size.value, { retention, planned: [] })),
  ];
}

/**
 * Checks a history in PostgreSQL. Disk space is not checked, because the database may be on another machine.
 */
export async function examineDatabase(
  place: PostgresPlace,
  dataDir: string,
  signal: AbortSignal,
): Promise<Finding[]> {
  const here = about(nameOfPlace(place));
  const size = await sizeInThread(place, signal);
  if (size.ok) {
    const { bytes } = size.value;
    return [here.ok('history', `readable, ${formatBytes(bytes)}`, { bytes })];
  }
  const { kind, message } = size.error;
  const file = historyFile(dataDir);
  if (kind === 'not-found' && existsSync(file)) {
    const remedy = `rollcall history move --to ${nameOfPlace(place)}, and restart Rollcall; or unset DATABASE_URL for it`;
    return [here.warning('history', `the database has no history yet, so ${file} is used`, remedy)];
  }
  return kind === 'not-found'
    ? [here.ok('history', 'no history yet')]
    : [here.problem('history', `the history cannot be used: ${message}`, DATABASE_REMEDIES[kind] ?? REACH)];
}

const REACH = 'check store in the configuration, and test the connection from this machine with psql';
const DATABASE_REMEDIES: Partial<Record<StoreFailureKind, string>> = {
  newer: 'run the version of Rollcall that created it, or a later one',
  busy: 'wait until the move or import has finished, or run it again',
};

const LOOK = 'run rollcall history check for details; to restore a backup see docs/history.md';
const REMEDIES: Partial<Record<StoreFailureKind, string>> = {
  newer: 'run the version of Rollcall that created it, or a later one',
  busy: 'stop the process that uses it, such as an import, and try again',
  'cannot-open':
    'chown it to the user that Rollcall runs as, start Rollcall once if an older version created it, or choose another data directory',
};

async function examineAccess(file: string): Promise<Finding[]> {
  const here = about(file);
  const mode = await modeOf(file);
  const open =
    mode === null || (mode & 0o077) === 0
      ? []
      : [
          here.warning(
            'history',
            `accessible to other users (mode ${formatMode(mode)})`,
            `chmod 600 ${file}`,
          ),
        ];
  try {
    await access(file, constants.W_OK);
    return open;
  } catch {
    const remedy = 'chown it to the user that Rollcall runs as, and run doctor as that user';
    return [...open, here.problem('history', 'the history is not writable', remedy)];
  }
}

/** Compares free space with the projected growth, which is capped by `history.maxSize`. */
async function examineDisk(
  dataDir: string,
  size: StoreSize,
  { retention, planned }: Expected,
): Promise<Finding[]> {
  const here = about(dataDir);
  const free = await freeBytes(dataDir);
  if (free === null) return [];
  const full = Math.min(forecast(size, retention, planned).total, retention.maxBytes);
  const needed = Math.max(0, Math.round(full - size.bytes));
  const figures = { freeBytes: free, neededBytes: needed };
  const what = `${formatBytes(free)} free, and the history will need ${formatBytes(needed)} more`;
  const remedy = `free up disk space, or lower history.maxSize (currently ${formatSize(retention.maxBytes)})`;
  switch (judgeRoom(free, needed)) {
    case 'enough':
      return [here.ok('disk', what, figures)];
    case 'short':
      return [here.warning('disk', what, remedy, figures)];
    case 'none':
      return [here.problem('disk', what, remedy, figures)];
  }
}

/** Returns `short` if the disk will eventually fill up, and `none` if it is full or nearly full. */
export function judgeRoom(free: number, needed: number): 'enough' | 'short' | 'none' {
  if (free < Math.min(LEAST_FREE_BYTES, needed)) return 'none';
  return free < needed ? 'short' : 'enough';
}

/** Free space on the file system that contains (or will contain) the directory. Null if unknown. */
async function freeBytes(directory: string): Promise<number | null> {
  try {
    const { bavail, bsize } = await statfs(nearestOf(directory));
    return bavail * bsize;
  } catch {
    return null;
  }
}

function sizeInThread(place: Place, signal: AbortSignal): Promise<Result<StoreSize, StoreFailure>> {
  const { promise, resolve } = Promise.withResolvers<Result<StoreSize, StoreFailure>>();
  const worker = new Worker(new URL('./history-thread.ts', import.meta.url), { workerData: place });
  const failed = (message: string): void => resolve(err({ kind: 'failed', message }));
  worker.once('message', resolve);
  worker.once('error', (error) => failed(error instanceof Error ? error.message : String(error)));
  worker.once('exit', () => failed('reading it timed out'));
  const giveUp = (): void => void worker.terminate();
  signal.addEventListener('abort', giveUp, { once: true });
  if (signal.aborted) giveUp();
  return promise.finally(() => signal.removeEventListener('abort', giveUp));
}
