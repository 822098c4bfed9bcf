/**
 * Detects a store that was replaced by an older copy, by keeping each run's latest revision outside it. A copy of
 * the whole data directory includes that mark, so the mark also names the change time of a second file, which no
 * copy preserves.
 */

import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FastifyBaseLogger } from 'fastify';
import type { StoreLocation } from '#core/history/location/location.ts';
import { replaceFile } from '#core/util/write-file.ts';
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
const stampOf = (file: string): string | null =>
  statSync(file, { bigint: true, throwIfNoEntry: false })?.ctimeNs.toString() ?? null;
/** The two files take turns, so that the old mark stays valid if Rollcall is killed while it writes a new one. */
const stampFilesOf = (path: string): [string, string] => [`${path}.stamp`, `${path}.stamp2`];

/** Returns null if the mark is missing or is a copy. */
function readMark(path: string): { revision: number; stampFile: string | undefined } | null {
  try {
    const [revision, stamp] = readFileSync(`${path}.revision`, 'utf8').split(' ');
    const stampFile = stampFilesOf(path).find((file) => stampOf(file) === stamp);
    return stamp === ANY_STAMP || stampFile !== undefined ? { revision: Number(revision), stampFile } : null;
  } catch {
    return null;
  }
}

function writeMark(path: string, revision: number, expectsCopy: boolean): void {
  const [first, second] = stampFilesOf(path);
  const [previous, next] = readMark(path)?.stampFile === first ? [first, second] : [second, first];
  writeFileSync(next, String(revision), { mode: 0o600 });
  replaceFile(`${path}.revision`, `${revision} ${expectsCopy ? ANY_STAMP : stampOf(next)}`, 0o600);
  rmSync(previous, { force: true });
}

export function createRevisionMarks({ config, storeLocation, log }: RevisionMarksDeps): RevisionMarks {
  const directory = join(config.dataDir, 'maintenance');
  const pathOf = (cluster: string): string => join(directory, encodeURIComponent(cluster));
  const known = new Map<string, number>();
  let hasWarned = false;

  return {
    isRestored(cluster, { run, revision }) {
      if (run === null || typeof revision !== 'number') return false;
      const mark =
        known.get(cluster) ?? (storeLocation === null ? null : (readMark(pathOf(cluster))?.revision ?? null));
      // A new proxy of a shared database has no mark.
      return mark === null ? typeof storeLocation === 'string' && run.drivenAtMs !== null : revision < mark;
    },
    note(cluster, { revision }, expectsCopy = false) {
      if (typeof revision !== 'number' || known.get(cluster) === revision) return;
      known.set(cluster, revision);
      if (storeLocation === null) return;
      try {
        mkdirSync(directory, { recursive: true, mode: 0o700 });
        writeMark(pathOf(cluster), revision, expectsCopy);
      } catch (error) {
        if (!hasWarned)
          log.warn({ err: error, directory }, 'the revision of a maintenance run could not be saved');
        hasWarned = true;
      }
    },
  };
}
