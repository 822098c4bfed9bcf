/**
 * Detects a store that was replaced by an older copy, by keeping each run's latest revision outside it. A copy of
 * the whole data directory includes that mark, so the mark also names the change time of a second file, which no
 * copy preserves.
 */

import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FastifyBaseLogger } from 'fastify';
import type { StoreLocation } from '../../core/history/location/location.ts';
import type { Latest } from './store.ts';

export type RevisionMarks = {
  isRestored(cluster: string, stored: Latest): boolean;
  /** With `expectsCopy`, the mark of this revision is also valid in a copy of the data directory. */
  note(cluster: string, stored: Latest, expectsCopy?: boolean): void;
};

type RevisionMarksDeps = {
  config: { dataDir: string };
  storeLocation: StoreLocation | null;
  log: Pick<FastifyBaseLogger, 'warn'>;
};

const ANY_STAMP = 'any';
const stampOf = (path: string): string => String(statSync(`${path}.stamp`, { bigint: true }).ctimeNs);

export function createRevisionMarks({ config, storeLocation, log }: RevisionMarksDeps): RevisionMarks {
  const directory = join(config.dataDir, 'maintenance');
  const pathOf = (cluster: string): string => join(directory, encodeURIComponent(cluster));
  const known = new Map<string, number>();
  let hasWarned = false;

  /** Returns null if the mark is missing or is a copy. */
  const read = (cluster: string): number | null => {
    try {
      const [revision, stamp] = readFileSync(`${pathOf(cluster)}.revision`, 'utf8').split(' ');
      return stamp === ANY_STAMP || stamp === stampOf(pathOf(cluster)) ? Number(revision) : null;
    } catch {
      return null;
    }
  };

  return {
    isRestored(cluster, { run, revision }) {
      if (run === null || typeof revision !== 'number') return false;
      const mark = known.get(cluster) ?? (storeLocation === null ? null : read(cluster));
      // Earlier versions wrote no mark, and a new proxy of a shared database has none.
      return mark === null ? typeof storeLocation === 'string' && run.drivenAtMs !== null : revision < mark;
    },
    note(cluster, { revision }, expectsCopy = false) {
      if (typeof revision !== 'number' || known.get(cluster) === revision) return;
      known.set(cluster, revision);
      if (storeLocation === null) return;
      const path = pathOf(cluster);
      try {
        mkdirSync(directory, { recursive: true, mode: 0o700 });
        writeFileSync(`${path}.stamp`, String(revision), { mode: 0o600 });
        writeFileSync(`${path}.revision`, `${revision} ${expectsCopy ? ANY_STAMP : stampOf(path)}`, {
          mode: 0o600,
        });
      } catch (error) {
        if (!hasWarned)
          log.warn({ err: error, directory }, 'the revision of a maintenance run could not be saved');
        hasWarned = true;
      }
    },
  };
}
