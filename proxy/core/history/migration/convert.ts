/** Rewrites the rows of earlier formats once, so that no reader has to know them. */

import type { Sql } from '../sql/tables.ts';
import { markUnconverted, unconvertedFormat } from '../sql/unconverted.ts';
import type { HistoryStore } from '../store.ts';
import type { ConversionContext } from './step.ts';

export type ConversionOptions = Pick<ConversionContext, 'clusters'> & {
  log(level: 'info' | 'warn', message: string): void;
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
  /** Names the copies that compacting does not reach. */
  copies(fromFormat: number): string;
};

/** Does nothing if all rows are converted. If it throws, nobody may read the history until a later call succeeds. */
export async function convertOldRows(
  { db, store, compact, copies }: ConversionTarget,
  { clusters, log }: ConversionOptions,
): Promise<void> {
  const fromFormat = await unconvertedFormat(db);
  if (fromFormat === null) return;
  log('info', `converting the history from format ${fromFormat}`);
  const { STEPS } = await import('./steps.ts');
  for (const [index, step] of STEPS.entries()) {
    let loggedPercent = -1;
    const onProgress = (share: number): void => {
      const percent = Math.floor(share * 4) * 25;
      if (percent <= loggedPercent) return;
      loggedPercent = percent;
      log(
        'info',
        `converting the history, step ${index + 1} of ${STEPS.length}: ${step.subject}, ${percent}%`,
      );
    };
    onProgress(0);
    await step.run({ db, store, fromFormat, clusters, onProgress });
  }
  log('info', 'compacting the history');
  await compact();
  await markUnconverted(db, null);
  log('info', 'the history is converted');
  log(
    'warn',
    `${copies(fromFormat)} still contain any secrets that earlier versions stored; delete them when you no longer need them`,
  );
}
