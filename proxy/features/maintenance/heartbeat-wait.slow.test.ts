import { expect, it } from 'vitest';
import { sim, useHarness } from '#testing/actions-harness.ts';
import { readyAt, send, settled, startRun, startWithInstances } from '#testing/maintenance-harness.ts';

useHarness();

const SPEED = 5;
const OFFLINE_THRESHOLD_MS = 20_000 / SPEED;

it('restores a member only after it has been back for the offline threshold', async () => {
  await startWithInstances({ speed: SPEED });
  const id = await startRun(['node-2']);
  await readyAt(id, 'node-2');
  await sim.control.stop('node-2');
  await send(id, { command: 'continue', member: 'node-2' });
  const returnedAtMs = Date.now();
  await sim.control.start('node-2');
  const { state, log } = await settled(id);
  expect(state).toBe('done');
  const restore = log.find(({ text }) => text.startsWith('Restoring node-2'));
  expect(restore?.atMs).toBeGreaterThanOrEqual(returnedAtMs + OFFLINE_THRESHOLD_MS);
});
