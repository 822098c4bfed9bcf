import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, fstatSync, openSync, readFileSync } from 'node:fs';
import { readFile, readdir } from 'node:fs/promises';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

export type DaemonOptions = {
  command: readonly string[];
  env: NodeJS.ProcessEnv;
  /** Standard output and error are appended here. */
  outputFile: string;
  host: string;
  port: number;
};

export type Daemon = {
  /** A frozen daemon holds its sockets open but does not respond. */
  readonly state: 'running' | 'frozen' | 'ended';
  start(): void;
  /** Sends SIGTERM and waits for the exit. */
  stop(): Promise<void>;
  /** Sends SIGKILL and waits for the exit. */
  kill(): Promise<void>;
  /** Sends SIGSTOP and waits until every thread has stopped. */
  freeze(): Promise<void>;
  thaw(): void;
  /** Resolves when the daemon accepts connections. Rejects if it exits first, or after 100 s. */
  listening(): Promise<void>;
};

const TIMEOUT_MS = 100_000;

/**
 * A private mount namespace releases the daemon's mounts when it exits. `unshare` calls exec(), so the
 * child's PID is the daemon's.
 */
const CONTAINMENT = ['--mount', '--'];

/**
 * LXD 6 can exit with this error if it starts during an election. It is then restarted, as a service manager would
 * do. Other crashes are left for the tests to observe.
 */
const DATABASE_TIMEOUT = 'Failed initializing global database: context deadline exceeded';

export function makeDaemon(options: DaemonOptions): Daemon {
  let child: ChildProcess | undefined;
  let frozen = false;
  let isEnding = false;

  const alive = () =>
    child !== undefined && child.exitCode === null && child.signalCode === null ? child : undefined;
  const end = async (signal: 'SIGTERM' | 'SIGKILL') => {
    const running = alive();
    if (!running) return;
    const ended = once(running, 'exit');
    isEnding = true;
    running.kill(signal);
    // A stopped process does not handle SIGTERM until it is resumed.
    if (frozen) running.kill('SIGCONT');
    await ended;
    frozen = false;
  };
  const start = (): void => {
    if (alive()) throw new Error(`the daemon at ${options.host} is running`);
    const output = openSync(options.outputFile, 'a');
    const { size: outputOffset } = fstatSync(output);
    // A separate process group shields the daemon from Ctrl-C in the terminal.
    child = spawn('unshare', [...CONTAINMENT, ...options.command], {
      env: options.env,
      detached: true,
      stdio: ['ignore', output, output],
    });
    closeSync(output);
    frozen = false;
    isEnding = false;
    child.once('exit', (code) => {
      if (isEnding || code === null || code === 0) return;
      if (readFileSync(options.outputFile).includes(DATABASE_TIMEOUT, outputOffset)) start();
    });
  };

  return {
    get state() {
      if (!alive()) return 'ended';
      return frozen ? 'frozen' : 'running';
    },
    start,
    stop: () => end('SIGTERM'),
    kill: () => end('SIGKILL'),
    async freeze() {
      const { pid } = alive() ?? {};
      if (pid === undefined) throw new Error(`the daemon at ${options.host} is not running`);
      process.kill(pid, 'SIGSTOP');
      frozen = true;
      // Signals are asynchronous, so a busy thread could still serve a request.
      while (!(await hasStopped(pid))) await sleep(5);
    },
    thaw() {
      alive()?.kill('SIGCONT');
      frozen = false;
    },
    async listening() {
      const deadlineAtMs = Date.now() + TIMEOUT_MS;
      while (!(await accepts(options.host, options.port))) {
        if (!alive())
          throw new Error(`the daemon at ${options.host} exited unexpectedly: see ${options.outputFile}`);
        if (Date.now() > deadlineAtMs)
          throw new Error(`${options.host}:${options.port} is not accepting connections`);
        await sleep(50);
      }
    },
  };
}

async function hasStopped(pid: number): Promise<boolean> {
  const threads = await readdir(`/proc/${pid}/task`);
  const stats = await Promise.all(
    threads.map((thread) => readFile(`/proc/${pid}/task/${thread}/stat`, 'utf8').catch(() => '')),
  );
  // The state follows the process name, which is in parentheses and may contain spaces.
  return stats.every((stat) => stat.charAt(stat.lastIndexOf(')') + 2) === 'T');
}

async function accepts(host: string, port: number): Promise<boolean> {
  const socket = connect({ host, port });
  try {
    await once(socket, 'connect');
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
