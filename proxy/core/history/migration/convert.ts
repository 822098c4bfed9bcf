/** Rewrites the rows of earlier formats once, so that no reader has to know them. */

import { CURRENT_ROWS_FORMAT } from '../sql/migrations.ts';
import { attempt } from '../sql/store-error.ts';
import type { Sql } from '../sql/tables.ts';
import { markCompacted, markConverted, unconvertedFormat } from '../sql/unconverted.ts';
import type { HistoryStore } from '../store.ts';
import type { ConversionContext } from './step.ts';

export type ConversionOptions = Pick<ConversionContext, 'clusters'> & {
  log(level: 'info' | 'warn', message: string): void;
  /** A process that reopens the store passes the same object each time, so that slow work is not repeated. */
  attempts?: { failure?: { error: unknown; atMs: number }; hasTriedCompacting?: boolean };
};

export const WITHOUT_CONFIGURATION: ConversionOptions = { clusters: [], log: () => {} };

type ClusterConfig = {
  key: string;
  clientKeyPem: string;
  monitoring?: { visibleUserKeys?: readonly string[] | undefined } | undefined;
};

export const clustersForConversion = (clusters: readonly ClusterConfig[]): ConversionOptions['clusters'] =>
  clusters.map(({ key, clientKeyPem, monitoring }) => ({
    key,
    clientKeyPem,
    visibleUserKeys: monitoring?.visibleUserKeys ?? [],
  }));

type ConversionTarget = {
  db: Sql;
  store: HistoryStore;
  /** Rebuilds the files, because their unused space still has the earlier content of rows. */
  compact(): Promise<void> | void;
  /** Names what has the earlier content until `compact` succeeds. */
  unusedSpace: string;
  /** Names the copies that compacting does not reach. */
  copies(): string;
};

const RETRY_MS = 60_000;

/** Throws the last failure again for a minute, because each attempt is slow and can fill the disk. */
export function requireRetryDue({ attempts }: ConversionOptions): void {
  const failure = attempts?.failure;
  if (failure !== undefined && performance.now() < failure.atMs + RETRY_MS) throw failure.error;
}

export function rememberFailure({ attempts }: ConversionOptions, error: unknown): void {
  if (attempts !== undefined) attempts.failure = { error, atMs: performance.now() };
}

/** Does nothing if all rows are converted. After an error, the history is unreadable until a later call succeeds. */
export async function convertOldRows(target: ConversionTarget, options: ConversionOptions): Promise<void> {
  const { attempts = {}, log } = options;
  const fromFormat = await unconvertedFormat(target.db);
  if (fromFormat === null) return;
  if (fromFormat < CURRENT_ROWS_FORMAT) {
    requireRetryDue(options);
    try {
      await runSteps(target, options, fromFormat);
      await markConverted(target.db);
    } catch (error) {
      rememberFailure(options, error);
      throw error;
    }
    if ((await unconvertedFormat(target.db)) === null) return log('info', 'the history is converted');
  } else if (attempts.hasTriedCompacting) return;
  attempts.hasTriedCompacting = true;
  log('info', 'compacting the history');
  const compacted = await attempt(async () => {
    await target.compact();
    await markCompacted(target.db);
  });
  log('info', 'the history is converted');
  if (!compacted.ok)
    log(
      'warn',
      `the history could not be compacted: ${compacted.error.message}; the removed secrets remain in ${target.unusedSpace}; fix the cause and restart Rollcall to compact it`,
    );
  log(
    'warn',
    `${target.copies()} still contain any secrets that earlier versions stored; delete them when you no longer need them`,
  );
}

async function runSteps(
  { db, store }: ConversionTarget,
  { clusters, log }: ConversionOptions,
  fromFormat: number,
): Promise<void> {
  log('info', `converting the history from format ${fromFormat}`);
  const steps = (await import('./steps.ts')).stepsFrom(fromFormat);
  for (const [index, step] of steps.entries()) {
    let loggedPercent = -1;
    const onProgress = (share: number): void => {
      const percent = Math.floor(share * 4) * 25;
      if (percent <= loggedPercent) return;
      loggedPercent = percent;
      log(
        'info',
        `converting the history, step ${index + 1} of ${steps.length}: ${step.subject}, ${percent}%`,
      );
    };
    onProgress(0);
    await step.run({ db, store, fromFormat, clusters, onProgress });
  }
}
