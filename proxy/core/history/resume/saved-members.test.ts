/** What a member's pages show when Rollcall restarts while it is down, from the recorder to the member details. */

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type MemberDetails, createMemberDetails } from '#core/cluster/state/member-details.ts';
import { readingsOf } from '#core/domain/members/readings.ts';
import {
  GIB,
  NOW_MS,
  instance,
  member,
  pendingPart,
  pollState,
  snapshotOf,
} from '#core/domain/testing/snapshots.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import { ok } from '#core/util/result.ts';
import { Hardware } from '#core/wire/hardware.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { createTestClusters } from '#testing/clusters.ts';
import { type MemoryStore, openMemory } from '../testing/memory-store.ts';
import { createRecorder } from '../write/recorder.ts';
import { savedInstances } from './saved-instances.ts';
import { savedMembers } from './saved-members.ts';
import { readSavedState } from './saved-state.ts';

const SERVER = member('node-1');
const FAILURE = { kind: 'timeout', message: 'no response' } as const;

let store: MemoryStore;
beforeEach(() => {
  vi.useFakeTimers({ now: NOW_MS });
  store = openMemory();
});
afterEach(() => vi.useRealTimers());

function read(details: MemberDetails, poolGib: number): void {
  const hardware = Hardware.parse({
    cpu: { architecture: 'x86_64', sockets: [], total: 8 },
    memory: { used: 16 * GIB, total: 64 * GIB, nodes: [] },
  });
  const space = { used: poolGib * GIB, total: 100 * GIB };
  details.updateState(SERVER.url, { ok: false, error: { kind: 'not-implemented', message: '' } }, Date.now());
  details.updateHardware(SERVER.url, ok(hardware), Date.now());
  details.updatePools(SERVER.url, ok(new Map([['local', { space, inodes: null }]])), Date.now());
  details.instances.replace([instance('db', 'node-1')], Date.now());
}

function observe(details: MemberDetails, state: 'answering' | 'silent'): ClusterSnapshot {
  const nowMs = Date.now();
  const since = { atMs: NOW_MS + 5000, witnessed: true };
  const members =
    state === 'answering'
      ? { ...pendingPart, status: 'ok' as const, observedAtMs: nowMs }
      : { status: 'failed' as const, failure: FAILURE, observedAtMs: NOW_MS, failingSinceMs: since.atMs };
  const snapshot = snapshotOf({
    observedAtMs: nowMs,
    parts: { members },
    members: [{ ...SERVER, probe: { ...SERVER.probe, state, since, observedAtMs: nowMs } }],
  });
  const instances = { ...pollState(), ...(details.instances.list() === null && pendingPart) };
  return details.mergeInto({ ...snapshot, rings: { ...snapshot.rings, instances } });
}

async function start() {
  const saved = await readSavedState(store, 'prod');
  const details = createMemberDetails();
  details.instances.restore(savedInstances(saved?.resumeState ?? null));
  details.instances.resume(null);
  details.restore(savedMembers(saved));
  const clusters = createTestClusters([snapshotOf({ members: [] })]);
  const recorder = createRecorder({
    store,
    cluster: 'prod',
    run: `run ${Date.now()}`,
    memberData: { ...details, allInstances: details.instances.list },
    resumeState: saved?.resumeState,
    startedAtMs: Date.now(),
    now: Date.now,
    onLastChangeId: () => {},
    onStatusChange: () => {},
  });
  clusters.listen((_key, view, delta) => recorder.record(view, delta));
  const see = async (state: 'answering' | 'silent') => {
    const snapshot = observe(details, state);
    clusters.publish(snapshot, []);
    details.record(snapshot);
    await vi.advanceTimersByTimeAsync(2000);
    return clusters.view('prod')?.snapshot ?? snapshot;
  };
  return { details, see, stop: () => recorder.stop() };
}

/** Reads the server once, and stops when it has been down for `downMs`. */
async function recordFailure(poolGib: number, downMs: number): Promise<void> {
  const { details, see, stop } = await start();
  details.record(observe(details, 'answering'));
  read(details, poolGib);
  await see('answering');
  vi.setSystemTime(Date.now() + downMs);
  await see('silent');
  await stop();
}

it('shows the last known values with their age, after any number of restarts', async () => {
  await recordFailure(40, 5 * HOUR_MS);
  for (let restart = 0; restart < 2; restart += 1) {
    const { details, see, stop } = await start();
    const snapshot = await see('silent');
    const part = { observedAtMs: NOW_MS };
    expect(details.detail('node-1')?.pools).toMatchObject({ part, value: [{ space: { used: 40 * GIB } }] });
    expect(details.hardware('node-1')).toMatchObject({ part, value: { cpu: { total: 8 } } });
    const lastKnown = { status: 'Running', atMs: NOW_MS };
    const listed = {
      part: { ...part, status: 'failed' },
      value: [{ name: 'db', status: 'Unknown', lastKnown }],
    };
    expect([details.allInstances(), details.instancesOn('node-1')]).toMatchObject([listed, listed]);
    const old = { isCurrent: false, atMs: NOW_MS };
    expect(snapshot.members.map((each) => readingsOf(each, snapshot, Date.now()))).toMatchObject([
      { memory: { ...old, value: { usedBytes: 16 * GIB } }, pool: old, load: null },
    ]);
    await stop();
  }
});

it('never judges or compares a restored value, however recent, and replaces it with the next reading', async () => {
  await recordFailure(99, 4000);
  const { details, see, stop } = await start();
  const isPoolFull = ({ problems = [] }: ClusterSnapshot) =>
    problems.some(({ code }) => code === 'pool-full');
  await see('silent');
  const back = await see('answering');
  expect(back.members.map((each) => readingsOf(each, back, Date.now()).pool?.isCurrent)).toEqual([false]);
  expect([isPoolFull(back), details.instances.list()]).toEqual([false, null]);
  read(details, 98);
  const current = await see('answering');
  expect(isPoolFull(current)).toBe(true);
  expect(current.members[0]?.vitals).not.toHaveProperty('restored');
  expect(details.allInstances().value).toMatchObject([{ status: 'Running' }]);
  await stop();
});

it('shows nothing from history while a server that responds is being read', async () => {
  await recordFailure(40, HOUR_MS);
  const { details, see, stop } = await start();
  await see('answering');
  expect([details.hardware('node-1')?.value, details.allInstances().value]).toEqual([null, null]);
  await stop();
});

it('leaves a server that was never read as not loaded', async () => {
  const first = await start();
  await first.see('silent');
  await first.stop();
  const { details, see, stop } = await start();
  await see('silent');
  const notLoaded = { part: pendingPart, value: null };
  const parts = [details.hardware('node-1'), details.detail('node-1')?.pools, details.allInstances()];
  expect(parts).toEqual([notLoaded, notLoaded, notLoaded]);
  await stop();
});

it('shares the restored values with other processes', async () => {
  await recordFailure(40, HOUR_MS);
  const { details, see, stop } = await start();
  const snapshot = await see('silent');
  const follower = createMemberDetails();
  for (const part of details.share()) follower.applyShared(structuredClone(part));
  follower.record(snapshot);
  expect(follower.hardware('node-1')).toEqual(details.hardware('node-1'));
  expect(follower.allInstances().value).toMatchObject([{ name: 'db', status: 'Unknown' }]);
  await stop();
});
