import { expect, it } from 'vitest';
import { openMemory } from '#core/history/testing/memory-store.ts';
import { createOwnership } from './ownership.ts';
import { createRunStore } from './run-store.ts';
import type { StoredRun } from './stored-run.ts';

const STORE_DOWN = { kind: 'failed', message: 'disk I/O error' } as const;

const runningAction = (): StoredRun => ({
  cluster: 'prod',
  run: {
    id: 'run-1',
    action: { kind: 'evacuate', member: 'node-2', mode: 'auto' },
    by: null,
    startedAtMs: 1,
    endedAtMs: null,
    state: 'running',
    operation: null,
    progress: null,
    moving: null,
    instances: null,
    stopped: [],
    message: null,
  },
  requester: { name: null, by: 'open', address: '192.0.2.7' },
  plan: [],
  stepsLeft: 0,
  memberStatus: null,
});

function start(store = openMemory()) {
  const log = { error: () => {} };
  const runs = createRunStore({ store, log, now: () => 2 });
  const resumed: string[] = [];
  const resumeRun = ({ run }: StoredRun): void => void resumed.push(run.id);
  return {
    store,
    runs,
    resumed,
    ownership: createOwnership({ runs, peers: null, log, onSynced() {}, resumeRun }),
  };
}

it('stores the result of a run that ended during a store outage', async () => {
  const { store, runs, ownership } = start();
  const stored = runningAction();
  expect(await ownership.claimRun(stored)).toBeNull();
  store.fail(STORE_DOWN);
  stored.run = { ...stored.run, state: 'done', endedAtMs: 2 };
  await ownership.saveRun(stored);
  await ownership.retryFailed();
  store.fail(null);
  await ownership.retryFailed();
  expect(await runs.loadRuns()).toMatchObject({ value: [{ run: { state: 'done' } }] });
});

it('resumes a run once the store is readable', async () => {
  const first = start();
  await first.ownership.claimRun(runningAction());
  first.store.fail(STORE_DOWN);
  const { store, ownership, resumed } = start(first.store);
  await ownership.syncRuns();
  store.fail(null);
  await ownership.retryFailed();
  await ownership.retryFailed();
  expect(resumed).toEqual(['run-1']);
});

it('does not start a run that another process has already finished', async () => {
  const { runs } = start();
  const { run, ...rest } = runningAction();
  await runs.saveRun({ ...rest, run: { ...run, state: 'done', endedAtMs: 2 } });
  const claims = { claim: async () => true, claimAll: async () => true, has: () => true, release() {} };
  const peers = { claims, listen() {} };
  const ownership = createOwnership({ runs, peers, log: { error() {} }, onSynced() {}, resumeRun() {} });
  expect(await ownership.claimRun(runningAction())).toMatchObject({ status: 409 });
  expect(await runs.loadRun(run.id)).toMatchObject({ value: { run: { state: 'done' } } });
});
