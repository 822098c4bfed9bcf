import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { identityFor } from '#core/lxd/testing/connect.ts';
import { startSilentServer } from '#core/lxd/testing/servers.ts';
import { startSim } from '#sim/sim.ts';

/** Shorter than every timer and deadline that could keep the process alive. */
const AT_ONCE_MS = 1000;
const LONG = { timeout: 60_000 };

it('releases all resources on stop, even with hung requests', async () => {
  const sim = await startSim({ members: 3 });
  onTestFinished(() => sim.close());
  const watched = { identity: identityFor(sim), endpoints: [...sim.endpoints, await startSilentServer()] };
  const child = spawn(
    process.execPath,
    [fileURLToPath(new URL('testing/watch-and-stop.ts', import.meta.url))],
    {
      env: { ...process.env, WATCHED: JSON.stringify(watched) },
      stdio: ['pipe', 'pipe', 'inherit'],
    },
  );
  onTestFinished(() => void child.kill('SIGKILL'));
  const lines: string[] = [];
  createInterface(child.stdout).on('line', (line) => void lines.push(line));
  const closed = once(child, 'close');

  await expect.poll(() => lines.at(-1), LONG).toBe('answering answering answering');
  const listening = async (): Promise<boolean> =>
    (await sim.control.requests()).some(({ path }) => path.startsWith('/1.0/events'));
  await expect.poll(listening, LONG).toBe(true);
  // Leaves an event socket, handshakes and a list request hanging.
  await Promise.all(['node-1', 'node-2', 'node-3'].map((name) => sim.control.freeze(name)));
  const frozenAt = lines.length;
  await expect.poll(() => lines.length, LONG).toBeGreaterThan(frozenAt + 3);

  child.stdin.write('stop\n');
  expect(await closed).toEqual([0, null]);
  const waitedMs = Number(lines.at(-1));
  expect(waitedMs).toBeLessThan(AT_ONCE_MS);
});
