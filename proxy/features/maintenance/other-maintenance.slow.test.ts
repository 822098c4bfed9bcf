// From LXD 6.10, an evacuation or restore excludes all others. On 6.9, only evacuations exclude each other.

import { expect, it, vi } from 'vitest';
import type { SimOptions } from '#sim/sim.ts';
import { holdableClock } from '#sim/testing/holdable-clock.ts';
import { TOLERANT_POLLING, sim, statusOf, useHarness, writes } from '#testing/actions-harness.ts';
import {
  readyAt,
  reportOf,
  send,
  settled,
  startRun,
  startWithInstances,
  stateRequest,
  stepOf,
} from '#testing/maintenance-harness.ts';
import { waitFor } from '#testing/wait-for.ts';
import { MIN_SETTLE_MS } from './advance.ts';
import * as gates from './checks/gates.ts';
import * as memberState from './member-state.ts';

useHarness(TOLERANT_POLLING);

/** Starts five members, of which node-4 has an instance. `begin` starts an operation on it, and returns a function that lets it end. */
async function startWithOtherMember(version: NonNullable<SimOptions['version']>) {
  const clock = holdableClock();
  await startWithInstances({ version, members: 5, clock });
  const config = { 'cluster.evacuate': 'migrate' };
  await sim.control.createInstance({ name: 'on-node-4', member: 'node-4', status: 'Running', config });
  return async function begin(kind: 'evacuate' | 'restore'): Promise<() => Promise<void>> {
    if (kind === 'restore') {
      await sim.control.evacuate('node-4');
      await waitFor(async () => expect(await statusOf('node-4')).toBe('Evacuated'));
    }
    clock.hold();
    const operation = sim.control[kind]('node-4');
    return async () => {
      clock.go();
      await operation;
    };
  };
}

/** Returns the gates that block node-2, once the run has waited for longer than it does for any gate. */
async function blockingAfterSettling(id: string): Promise<string[]> {
  const checks = vi.spyOn(gates, 'evaluateGates');
  const { startedAtMs } = await reportOf(id);
  await waitFor(() => expect(Date.now()).toBeGreaterThan(startedAtMs + MIN_SETTLE_MS));
  checks.mockClear();
  // The second check starts only after the result of the first is stored.
  await waitFor(() => expect(checks.mock.calls.length).toBeGreaterThan(1));
  const run = await reportOf(id);
  expect([run.pause?.message, run.state, stepOf(run)]).toEqual([undefined, 'running', 'gates']);
  return run.members.flatMap((member) =>
    member.gates.flatMap((gate) => (gate.state === 'passed' ? [] : gate.id)),
  );
}

it.each([
  ['lxd-6.10', 'restore', ['capacity', 'operations']],
  ['lxd-6.10', 'evacuate', ['capacity', 'operations']],
  ['lxd-6', 'restore', ['operations']],
] as const)(
  'on %s, waits for another member to %s at the gates %j, and continues',
  async (version, kind, blocking) => {
    const begin = await startWithOtherMember(version);
    const finish = await begin(kind);
    const id = await startRun(['node-2']);
    expect(await blockingAfterSettling(id)).toEqual(blocking);
    expect(await writes()).not.toContain(stateRequest('node-2'));
    await finish();
    await readyAt(id, 'node-2');
  },
);

it('on lxd-6, evacuates during a restore if the operations gate is overridden', async () => {
  const begin = await startWithOtherMember('lxd-6');
  const finish = await begin('restore');
  const id = await startRun(['node-2']);
  await blockingAfterSettling(id);
  await send(id, { command: 'override', member: 'node-2', gates: ['operations'] });
  await waitFor(async () => expect(await writes()).toContain(stateRequest('node-2')));
  await finish();
  await readyAt(id, 'node-2');
});

it('continues if the restore ends between the preview and the gates', async () => {
  const begin = await startWithOtherMember('lxd-6.10');
  const finish = await begin('restore');
  const id = await startRun(['node-2']);
  const { evaluateGates } = gates;
  vi.spyOn(gates, 'evaluateGates').mockImplementationOnce(async (...args) => {
    await finish();
    return waitFor(async () => {
      const results = await evaluateGates(...args);
      expect(results.filter(({ state }) => state !== 'passed')).toEqual([]);
      return results;
    });
  });
  await readyAt(id, 'node-2');
});

it('restores its member only after the restore of another', async () => {
  const begin = await startWithOtherMember('lxd-6.10');
  const id = await startRun(['node-2']);
  await readyAt(id, 'node-2');
  const finish = await begin('restore');
  const reads = vi.spyOn(memberState, 'readPlacement');
  await send(id, { command: 'continue', member: 'node-2' });
  await waitFor(() => expect(reads.mock.calls.length).toBeGreaterThan(1));
  expect(stepOf(await reportOf(id))).toBe('returning');
  await finish();
  expect((await settled(id)).state).toBe('done');
});
