/** Decides which Rollcall executes a run when several share one database. All of them show it. */
import type { FastifyBaseLogger } from 'fastify';
import { apiError } from '../../http/plugins/errors.ts';
import { findConflict, subjectsOf } from './conflicts.ts';
import type { Rejection } from './prepare.ts';
import type { RunStore } from './run-store.ts';
import type { StoredRun } from './stored-run.ts';

export type Peers = {
  /** Calls `listener` when another Rollcall may have written a record. */
  listen(table: 'records', listener: () => unknown): void;
  claims: {
    claim(name: string): Promise<boolean>;
    claimAll(names: readonly string[]): Promise<boolean>;
    has(name: string): boolean;
    release(name: string): void;
  };
};

export type Ownership = {
  /** False once another Rollcall has taken the run over, because this one was frozen or disconnected. */
  owns(stored: StoredRun): boolean;
  /** Claims and stores a new run. Returns null if it may start. */
  claimRun(stored: StoredRun): Promise<Rejection | null>;
  /** Saves a run that this Rollcall owns, and releases it if it has ended. */
  saveRun(stored: StoredRun): Promise<void>;
  /** Loads the stored runs, and resumes the unfinished ones that have no owner. */
  syncRuns(): Promise<void>;
  /** Whether an unfinished run belongs to another Rollcall, which may die. */
  hasForeignRuns(): boolean;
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
    // The record may have been read just before the run ended.
    if ((runs.get(id)?.run.endedAtMs ?? null) !== null) return;
    runs.set(stored);
    if (endedAtMs !== null || !(await claim(id)) || executing.has(id)) return;
    executing.add(id);
    // A concurrent sync may have replaced it while the claim was pending.
    runs.set(stored);
    resumeRun(stored);
  };
  const syncRuns = async (): Promise<void> => {
    const loaded = await runs.loadRuns();
    if (!loaded.ok && peers === null) log.error({ reason: loaded.error }, 'stored actions could not be read');
    for (const stored of loaded.ok ? loaded.value : []) await syncRun(stored);
    onSynced();
  };

  const storeUnlessBusy = async (stored: StoredRun): Promise<Rejection | null> => {
    const { cluster, run } = stored;
    // Only one Rollcall at a time may start an action on a subject.
    const locks = subjectsOf(run.action).map((subject) => `${cluster} ${subject}`);
    if ((await peers?.claims.claimAll(locks)) === false) return SIMULTANEOUS;
    try {
      // A run that another Rollcall just started is stored by now, but its notification may not have arrived.
      if (peers !== null) await syncRuns();
      const conflict = findConflict(runs.list(), cluster, run.action);
      if (conflict !== null) return { status: 409, error: conflict };
      return owns(stored) && (await runs.saveRun(stored)) ? null : NOT_RECORDED;
    } finally {
      for (const lock of locks) peers?.claims.release(lock);
    }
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
    async saveRun(stored) {
      const { id, endedAtMs } = stored.run;
      if (owns(stored) && (await runs.saveRun(stored)) && endedAtMs !== null) release(id);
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
    'Another action on the same member, group or instance is being started.',
    'Check the running actions and try again.',
  ),
};
