// Restarts Rollcall during a run. A takeover by another proxy: e2e/system/postgres-takeover.system.ts.

import { expect, it } from 'vitest';
import { DAY_MS } from '#core/domain/time.ts';
import type { StoredRecord } from '#core/history/store.ts';
import { StoredActionRun } from '#core/history/stored/action-run.ts';
import { LATEST_RUN_KIND, StoredMaintenanceRun } from '#core/history/stored/maintenance-run.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { err } from '#core/util/result.ts';
import {
  TOLERANT_POLLING,
  listActions,
  openStore,
  serve,
  service,
  useHarness,
  wrapStore,
  writes,
} from '#testing/actions-harness.ts';
import {
  AT_HOME,
  placements,
  postTo,
  readyAt,
  reportOf,
  send,
  startRun,
  startWithInstances,
  stateRequest,
  stepOf,
} from '#testing/maintenance-harness.ts';
import { waitFor } from '#testing/wait-for.ts';

useHarness(TOLERANT_POLLING);

/** Allows for a dozen restarts. */
const WHOLE_RUN_MS = 120_000;

const KILLED = err({ kind: 'closed', message: 'the process was killed' } as const);

/** Names the progress that a record stores. Null for records of other features. */
function progressOf({ kind, body }: StoredRecord): string | null {
  if (kind === LATEST_RUN_KIND) return `step ${StoredMaintenanceRun.parse(body).members[0]?.step}`;
  if (kind !== 'action') return null;
  const { action, state, operation } = StoredActionRun.parse(body).run;
  return `${action.kind} ${state === 'running' ? (operation === null ? 'stored' : 'sent') : 'ended'}`;
}

it.each([
  // A kill just after an action is stored leaves its result unknown, so only an operator may send it.
  ['after', 2],
  ['before', 0],
] as const)(
  'sends each request once if Rollcall is killed %s every write',
  { timeout: 140_000 },
  async (when, pauses) => {
    const killedAt = new Set<string>(['step gates']);
    let isKilled = false;
    wrapStore((store) => ({
      ...store,
      async putRecords(records, nowMs, expected) {
        if (isKilled) return KILLED;
        const progress = records.map(progressOf).find((each) => each !== null);
        if (progress === undefined || killedAt.has(progress))
          return store.putRecords(records, nowMs, expected);
        killedAt.add(progress);
        isKilled = true;
        if (when === 'after') await store.putRecords(records, nowMs, expected);
        return KILLED;
      },
    }));
    await startWithInstances({ version: 'lxd-5.21' });
    const id = await startRun(['node-2']);

    const report = await waitFor(async () => {
      if (isKilled) {
        await service.close();
        isKilled = false;
        await serve();
      }
      const run = await reportOf(id);
      if (run.state === 'paused') await postTo(`/${id}/commands`, { command: 'resume' });
      else if (stepOf(run) === 'ready')
        await postTo(`/${id}/commands`, { command: 'continue', member: 'node-2' });
      expect(run.state).toBe('done');
      return run;
    }, WHOLE_RUN_MS);

    const steps = ['gates', 'evacuating', 'ready', 'returning', 'restoring', 'verifying', 'done'];
    expect([...killedAt].toSorted()).toEqual(
      [
        ...steps.map((step) => `step ${step}`),
        ...['evacuate', 'restore'].flatMap((kind) => [`${kind} stored`, `${kind} sent`, `${kind} ended`]),
      ].toSorted(),
    );
    expect(await writes()).toEqual([stateRequest('node-2'), stateRequest('node-2')]);
    expect(report.log.filter(({ text }) => text.startsWith('Paused.'))).toHaveLength(pauses);
    expect(await placements()).toEqual(AT_HOME);
  },
);

it('decides from the cluster if the stored action has expired', async () => {
  wrapStore((store) => ({
    ...store,
    putRecords: async (records, ...rest) =>
      records.map(progressOf).includes('step ready') ? KILLED : store.putRecords(records, ...rest),
  }));
  await startWithInstances();
  const id = await startRun(['node-2']);
  await waitFor(async () => expect((await listActions()).runs).toMatchObject([{ state: 'done' }]));
  await service.close();

  wrapStore((store) => store);
  const store = await openStore();
  const { items } = valueOf(await store.records({ kinds: [LATEST_RUN_KIND, 'action'] }));
  const aged = items.map((record): StoredRecord => {
    if (record.kind === 'action') return { ...record, untilMs: 0 };
    const run = StoredMaintenanceRun.parse(record.body);
    const request = run.request && { ...run.request, atMs: run.request.atMs - 2 * DAY_MS };
    return { ...record, body: { ...run, request } };
  });
  valueOf(await store.putRecords(aged, Date.now()));
  await store.close();
  await serve();

  await readyAt(id, 'node-2');
  expect((await listActions()).runs).toEqual([]);
  expect(await writes()).toEqual([stateRequest('node-2')]);
});

it('pauses a run that an older copy of the store brings back, until it is resumed', async () => {
  let copy: StoredRecord | undefined;
  wrapStore((store) => ({
    ...store,
    putRecords(records, ...rest) {
      copy ??= records.find(({ kind }) => kind === LATEST_RUN_KIND);
      return store.putRecords(records, ...rest);
    },
  }));
  await startWithInstances();
  const id = await startRun(['node-2']);
  await send(id, { command: 'abort' });
  await service.close();
  const store = await openStore();
  valueOf(await store.putRecords(copy === undefined ? [] : [copy], Date.now()));
  await store.close();
  await serve();

  expect((await reportOf(id)).pause).toMatchObject({ needsConsent: true });
  await send(id, { command: 'resume' });
  await readyAt(id, 'node-2');
});
