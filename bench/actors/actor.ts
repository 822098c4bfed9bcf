/** Starts benchmark processes, pins them to a core and reads their CPU and memory usage. */

import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { cpuSecondsOf, residentBytesOf } from './proc.ts';

export type ActorOptions = {
  command: string;
  args: readonly string[];
  cwd?: string;
  env?: Readonly<Record<string, string>>;
  cores: Cores;
  /** Matches the output that shows the process is ready. */
  ready: RegExp;
};

/**
 * Servers run on the first core and load generators on the second, if `taskset` and two cores are available.
 */
export type Cores = 'server' | 'load';

export type Actor = {
  /** The match of the `ready` pattern. */
  readonly readyMatch: RegExpExecArray;
  /** User and system time of the process and its children. */
  cpuSeconds(): number;
  residentBytes(): number;
  close(): Promise<void>;
};

const READY_DEADLINE_MS = 60_000;
const END_DEADLINE_MS = 10_000;

const canPin = availableParallelism() > 1 && hasTaskset();

/** Wraps a command in `taskset`, which execs it, so the PID is the program's own. */
function pinned(cores: Cores, command: string, args: readonly string[]): [string, string[]] {
  return canPin
    ? ['taskset', ['-c', cores === 'server' ? '0' : '1', command, ...args]]
    : [command, [...args]];
}

/** Starts a process and waits until it is ready. Throws with its output if it exits first. */
export async function startActor(options: ActorOptions): Promise<Actor> {
  const { cores, cwd, env = {}, ready } = options;
  const [command, args] = pinned(cores, options.command, options.args);
  const child = spawn(command, args, {
    ...(cwd === undefined ? {} : { cwd }),
    env: { PATH: process.env['PATH'], ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const killChild = () => child.kill('SIGKILL');
  process.once('exit', killChild);
  const closed = once(child, 'close').then(() => process.off('exit', killChild));
  const readyMatch = await waitUntilReady(child, ready, closed);
  const { pid } = child;
  if (pid === undefined) throw new Error(`${options.command} has no process id`);
  return {
    readyMatch,
    cpuSeconds: () => cpuSecondsOf(pid),
    residentBytes: () => residentBytesOf(pid),
    async close() {
      child.kill('SIGTERM');
      const stuck = setTimeout(() => child.kill('SIGKILL'), END_DEADLINE_MS);
      await closed;
      clearTimeout(stuck);
    },
  };
}

async function waitUntilReady(
  child: ChildProcess,
  ready: RegExp,
  closed: Promise<unknown>,
): Promise<RegExpExecArray> {
  let output = '';
  const streams = [child.stdout, child.stderr];
  const found = new Promise<RegExpExecArray>((resolve) => {
    for (const stream of streams) {
      stream?.setEncoding('utf8').on('data', (chunk: string) => {
        output += chunk;
        const match = ready.exec(output);
        if (match === null) return;
        // Discard further output, so that the process never blocks on a full pipe.
        for (const each of streams) each?.removeAllListeners('data').resume();
        resolve(match);
      });
    }
  });
  const failed = closed.then((): never => {
    throw new Error(`${child.spawnargs.join(' ')} ended:\n${output}`);
  });
  const timer = setTimeout(() => child.kill('SIGKILL'), READY_DEADLINE_MS);
  try {
    return await Promise.race([found, failed]);
  } finally {
    clearTimeout(timer);
    // Avoids an unhandled rejection when the process exits later.
    failed.catch(() => {});
  }
}

function hasTaskset(): boolean {
  try {
    execFileSync('taskset', ['--version'], { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
}
