import type { Sql } from '../sql/tables.ts';
import type { HistoryStore } from '../store.ts';

export type ConversionContext = {
  db: Sql;
  /** Reads the same database. It sees the results of earlier steps. */
  store: HistoryStore;
  /** The format in which the rows were found. A store also holds rows of every format that it had before. */
  fromFormat: number;
  /** The configured clusters. The store can have others too. */
  clusters: readonly { key: string; clientKeyPem: string; visibleUserKeys: readonly string[] }[];
  /** Reports how much of the step is done, from 0 to 1. */
  onProgress(share: number): void;
};

/**
 * One part of the conversion of old rows. It commits its work in short transactions, and can be interrupted between
 * any two, so running it again must change nothing that it has already converted. It leaves a damaged row as it is.
 */
export type ConversionStep = {
  /** What it converts, for the log. */
  subject: string;
  /** The last format that can have the rows which it converts. The default is 10. */
  lastFormat?: number;
  run(context: ConversionContext): Promise<void>;
};
