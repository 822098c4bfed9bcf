import { spawn } from 'node:child_process';
import { expect, vi } from 'vitest';
import { ClusterResponse } from '#core/wire/api.ts';
import type { TestCluster } from '../clusters/cluster.ts';

export type ProgramOptions = { cwd: string; env: NodeJS.ProcessEnv };

export type RunningProgram = {
  pid: number;
  output(): { stdout: string; stderr: string };
  kill(signal: NodeJS.Signals): void;
  /** Resolves with the exit code, or the signal that killed it. */
  ended: Promise<number | NodeJS.Signals | null>;
};

export function start(
  program: string,
  args: readonly string[],
  { cwd, env }: ProgramOptions,
): RunningProgram {
  const child = spawn(program, args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
  const output = { stdout: '', stderr: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (output.stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (output.stderr += text));
  return {
    pid: child.pid ?? 0,
    output: () => ({ ...output }),
    kill: (signal) => void child.kill(signal),
    ended: new Promise((resolve) => child.once('close', (code, signal) => resolve(code ?? signal))),
  };
}

/** For a condition after a start. */
export const TIMEOUT_MS = 60_000;
/** For a step that installs or builds, and may have to download first. */
export const INSTALL_TIMEOUT_MS = 600_000;

/** Waits until the program prints its URL and responds there. Returns the URL. */
export async function waitUntilServing(program: RunningProgram, timeout = TIMEOUT_MS): Promise<string> {
  const addressOf = (): string => /http:\/\/127\.0\.0\.1:\d+/.exec(program.output().stdout)?.[0] ?? '';
  let hasEnded = false;
  void program.ended.then(() => (hasEnded = true));
  await vi.waitUntil(
    () => {
      if (hasEnded) throw new Error(`the program ended: ${program.output().stderr}`);
      return isResponding(addressOf());
    },
    { timeout },
  );
  return addressOf();
}

export async function isResponding(address: string): Promise<boolean> {
  try {
    const response = await fetch(`${address}/healthz`, { headers: { connection: 'close' } });
    await response.arrayBuffer();
    return response.ok;
  } catch {
    return false;
  }
}

/**
 * Checks that an installation serves the demo, and a real cluster after enrollment. `enroll` runs `rollcall
 * enroll` with the given arguments.
 */
export async function expectDemoThenCluster(
  address: string,
  cluster: TestCluster,
  enroll: (...args: string[]) => Promise<unknown>,
): Promise<void> {
  expect((await fetch(`${address}/api/clusters/demo`)).status).toBe(200);
  await enroll('--name', 'prod', await cluster.printTrustToken('rollcall', []));
  await expectCluster(address);
}

export async function expectCluster(address: string): Promise<void> {
  const members = async (): Promise<number> => {
    const response = await fetch(`${address}/api/clusters/prod`);
    return response.ok ? ClusterResponse.parse(await response.json()).snapshot.members.length : 0;
  };
  await expect.poll(members, { timeout: TIMEOUT_MS }).toBe(3);
}
