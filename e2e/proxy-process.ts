/** Runs Rollcall as a child process and exposes its URL, output and exit code. */

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';

export type ProxyOptions = {
  /** The base for `rollcall.yaml` and relative paths. */
  cwd: string;
  /** Only PATH is inherited from the test's environment. */
  env?: Readonly<Record<string, string>>;
  /** Defaults to `start`. */
  args?: readonly string[];
};

/** `code` is null if a signal ended the process. */
export type ProcessResult = { code: number | null; stdout: string; stderr: string };

export type ProxyProcess = {
  /** `http://127.0.0.1:PORT`, or `https:` if TLS is configured. */
  readonly url: string;
  readonly pid: number | undefined;
  /** Standard output and standard error so far. */
  output(): string;
  /**
   * Resolves when the startup line is printed again after a configuration reload. Rejects if the process
   * exits.
   */
  servedAgain(): Promise<void>;
  /** Waits for the process to exit. */
  ended(): Promise<ProcessResult>;
  /** Sends SIGTERM and waits for the exit. Safe to call after the process has exited. */
  stop(): Promise<ProcessResult>;
  /** Sends SIGKILL and waits for the exit. */
  kill(): Promise<ProcessResult>;
  /** Sends SIGSTOP. Connections stay open but get no response. */
  freeze(): void;
  thaw(): void;
};

/** The compiled program starts twice as fast as the sources. Build it before running the tests. */
const PROGRAM = join(import.meta.dirname, '../compiled/main.js');
/** A shared compile cache speeds up the hundreds of starts in a test run. */
const COMPILED = join(import.meta.dirname, '../.cache/compiled');
/** Generous, because the machine may be busy with LXD. */
const START_DEADLINE_MS = 100_000;
/** The final startup line. Earlier log lines may also contain addresses. */
const ADDRESS = /\bRollcall .*is at (https?:\/\/127\.0\.0\.1:\d+)\b.*\n/;
const PORT_TAKEN = /listen: 127\.0\.0\.1:\d+ is in use/;
const EXIT_TIMEOUT_MS = 100_000;

/**
 * Starts Rollcall on a free port unless `env` sets one. Resolves when it is listening, and throws with its
 * output if it exits.
 */
export async function startProxy(options: ProxyOptions): Promise<ProxyProcess> {
  const run = launch(options, await freePort());
  const url = await run.served;
  if (url === null) {
    const { stdout, stderr } = await run.ended();
    // Another test may have taken the port since it was checked.
    if (options.env?.['ROLLCALL_LISTEN'] === undefined && PORT_TAKEN.test(stderr)) return startProxy(options);
    throw new Error(`the proxy failed to start:\n${stdout}${stderr}`);
  }
  return {
    url,
    pid: run.child.pid,
    output: () => run.stdout() + run.stderr(),
    servedAgain: () => run.servedAgain(),
    ended: () => run.ended(),
    stop() {
      run.child.kill('SIGTERM');
      return run.ended();
    },
    kill() {
      run.child.kill('SIGKILL');
      return run.ended();
    },
    freeze: () => void run.child.kill('SIGSTOP'),
    thaw: () => void run.child.kill('SIGCONT'),
  };
}

/** Runs a command until it exits. If it starts a server instead, the server is stopped. */
export async function runProxy(options: ProxyOptions): Promise<ProcessResult> {
  const run = launch(options, await freePort());
  if ((await run.served) !== null) run.child.kill('SIGTERM');
  return run.ended();
}

/**
 * Above 10080, the highest port that browsers and `fetch` block. Below the ephemeral range, so an outgoing
 * connection cannot take the port during a restart.
 */
const PORTS = { from: 11_000, count: 20_000 };

export async function freePort(): Promise<number> {
  const port = PORTS.from + Math.floor(Math.random() * PORTS.count);
  const server = createServer();
  const isFree = await new Promise<boolean>((resolve) => {
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => resolve(true));
  });
  server.close();
  return isFree ? port : freePort();
}

function launch({ cwd, env = {}, args = ['start'] }: ProxyOptions, port: number) {
  const child = spawn(process.execPath, [PROGRAM, ...args], {
    cwd,
    env: {
      PATH: process.env['PATH'],
      // Pages default to the host's zone.
      TZ: 'UTC',
      NODE_COMPILE_CACHE: COMPILED,
      ROLLCALL_LISTEN: `127.0.0.1:${port}`,
      ...env,
    },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const orphaned = () => child.kill('SIGKILL');
  process.once('exit', orphaned);
  const stdout = collect(child, 'stdout');
  const stderr = collect(child, 'stderr');
  // Unlike `exit`, `close` fires after the output streams have ended.
  const closed = once(child, 'close').then(() => process.off('exit', orphaned));

  const served = new Promise<string | null>((resolve) => {
    const tooLong = setTimeout(() => child.kill('SIGKILL'), START_DEADLINE_MS);
    const found = (url: string | null) => {
      clearTimeout(tooLong);
      resolve(url);
    };
    child.stdout.on('data', () => {
      const [, url] = ADDRESS.exec(stdout()) ?? [];
      if (url !== undefined) found(url);
    });
    void closed.then(() => found(null));
  });

  return {
    child,
    stdout,
    stderr,
    /** The URL from the startup line, or null if the process exits first. */
    served,
    servedAgain() {
      const before = stdout().length;
      return new Promise<void>((resolve, reject) => {
        const check = (): void => {
          if (!ADDRESS.test(stdout().slice(before))) return;
          child.stdout.off('data', check);
          resolve();
        };
        child.stdout.on('data', check);
        void closed.then(() => reject(new Error(`the proxy ended:\n${stdout()}${stderr()}`)));
      });
    },
    async ended(): Promise<ProcessResult> {
      const stuck = setTimeout(() => child.kill('SIGKILL'), EXIT_TIMEOUT_MS);
      await closed;
      clearTimeout(stuck);
      return { code: child.exitCode, stdout: stdout(), stderr: stderr() };
    },
  };
}

/** Register before other `data` listeners, so that they see the latest chunk. */
function collect(child: ChildProcess, output: 'stdout' | 'stderr'): () => string {
  let text = '';
  child[output]?.setEncoding('utf8').on('data', (chunk: string) => {
    text += chunk;
  });
  return () => text;
}
