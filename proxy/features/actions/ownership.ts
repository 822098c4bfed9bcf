/**
 * Decides which Rollcall process executes an action when several share one database. Every process displays
 * the action.
 */

import type { FastifyBaseLogger } from 'fastify';
import { apiError } from '#core/http/plugins/errors.ts';
import { findConflict, subjectsOf } from './conflicts.ts';
import type { Rejection } from './prepare.ts';
import type { RunStore } from './run-store.ts';
import type { StoredRun } from './stored-run.ts';

export type Peers = {
  /** Calls `listener` when another Rollcall process may have written a record. */
  listen(table: 'records', listener: () => unknown): void;
  claims: {
    claim(name: string): Promise<boolean>;
    claimAll(names: readonly string[]): Promise<boolean>;
    has(name: string): boolean;
    release(name: string): void;
  };
};

export type Ownership = {
  /**
   * Returns false once another process has taken over the run, which happens if this one hangs or loses its
   * database connection.
   */
  owns(stored: StoredRun): boolean;
  /**
   * Takes ownership of a new run and stores it. Returns null on success, or the reason why the run may not
   * start.
   */
  claimRun(stored: StoredRun): Promise<Rejection | null>;
  /** Saves a run that this process owns, and releases ownership if the run has ended. */
  saveRun(stored: StoredRun): Promise<void>;
  /** Loads the stored runs, and resumes the unfinished ones that have no owner. */
  syncRuns(): Promise<void>;
  /**
   * Whether another process owns an unfinished run. If that process crashes, this one may have to take over.
   */
  hasForeignRuns(): boolean;
  /** Repeats the load and the writes that failed while the store was unavailable. */
  retryFailed(): Promise<void>;
};

export type OwnershipDeps = {
  runs: RunStore;
  peers: Peers | null;
  log: Pick<FastifyBaseLogger, 'error'>;
  onSynced(): void;
  resumeRun(stored: StoredRun): void;
};

export function createOwnership({ runs, peers, log, onSynced, resumeRun }: OwnershipDeps): Ownership {
  const executing = new Set<string>();
  const unsaved = new Map<string, StoredRun>();
  let hasFailedLoad = false;
  let isRetrying = false;
  const claim = async (id: string): Promise<boolean> => (await peers?.claims.claim(id)) ?? true;
  const owns = ({ run }: StoredRun): boolean => peers?.claims.has(run.id) ?? true;
  const release = (id: string): void => {
    executing.delete(id);
    peers?.claims.release(id);
  };

  const syncRun = async (stored: StoredRun): Promise<void> => {
    const { id, endedAtMs } = stored.run;
    if (executing.has(id) && (await claim(id))) return;
    executing.delete(id);
    // Do not overwrite a finished run: the stored record may have been read just before the run ended.
    if ((runs.get(id)?.run.endedAtMs ?? null) !== null) return;
    runs.set(stored);
    if (endedAtMs !== null || !(await claim(id)) || executing.has(id)) return;
    executing.add(id);
    // Set the run again, because a concurrent `syncRuns` may have replaced it during the claim.
    runs.set(stored);
    resumeRun(stored);
  };
  const syncRuns = async (): Promise<void> => {
    const loaded = await runs.loadRuns();
    if (!loaded.ok && peers === null && !hasFailedLoad)
      log.error({ reason: loaded.error }, 'stored actions could not be read');
    hasFailedLoad = !loaded.ok;
    for (const stored of loaded.ok ? loaded.value : []) await syncRun(stored);
    onSynced();
  };

  const storeUnlessBusy = async (stored: StoredRun): Promise<Rejection | null> => {
    const { cluster, run } = stored;
    // Lock the affected members, groups and instances, so that two processes cannot start conflicting actions
    // at once.
    const locks = subjectsOf(run.action).map((subject) => `${cluster} ${subject}`);
    if ((await peers?.claims.claimAll(locks)) === false) return SIMULTANEOUS;
    try {
      // Reload the runs, because another process may have just stored one whose notification has not arrived
      // yet.
      if (peers !== null) {
        await syncRuns();
        // Another process may have executed this very action while this one was frozen.
        const twin = await runs.loadRun(run.id);
        if (!twin.ok) return NOT_RECORDED;
        if (twin.value !== null) return SIMULTANEOUS;
      }
      const conflict = findConflict(runs.list(), cluster, run.action);
      if (conflict !== null) return { status: 409, error: conflict };
      return owns(stored) && (await runs.saveRun(stored)) ? null : NOT_RECORDED;
    } finally {
      for (const lock of locks) peers?.claims.release(lock);
    }
  };

  const saveRun = async (stored: StoredRun): Promise<void> => {
    const { id, endedAtMs } = stored.run;
    unsaved.delete(id);
    if (!owns(stored)) return;
    if (!(await runs.saveRun(stored))) unsaved.set(id, stored);
    else if (endedAtMs !== null) release(id);
  };

  return {
    owns,
    syncRuns,
    async claimRun(stored) {
      const { id } = stored.run;
      executing.add(id);
      const rejection = (await claim(id)) ? await storeUnlessBusy(stored) : NOT_RECORDED;
      if (rejection === null) runs.set(stored);
      else release(id);
      return rejection;
    },
    saveRun,
    async retryFailed() {
      if (isRetrying) return;
      isRetrying = true;
      for (const stored of [...unsaved.values()]) await saveRun(stored);
      if (hasFailedLoad) await syncRuns();
      isRetrying = false;
    },
    hasForeignRuns: () => runs.list().some(({ run }) => run.endedAtMs === null && !executing.has(run.id)),
  };
}

const NOT_RECORDED: Rejection = {
  status: 503,
  error: apiError(
    'history-unavailable',
    'The action was not started because it could not be recorded.',
    'See the log for the reason.',
  ),
};
const SIMULTANEOUS: Rejection = {
  status: 409,
  error: apiError(
    'busy',
    'Another action on the same object is being started.',
    'Check the running actions and try again.',
  ),
};
