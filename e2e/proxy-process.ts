/** Rollcall as an operator runs it: a process of its own, known by its address, its output and its exit code. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';

export type ProxyOptions = {
  /** Where it is started: `rollcall.yaml` is looked for here, and relative paths begin here. */
  cwd: string;
  /** Its settings. Of the environment of the tests it gets nothing but the search path. */
  env?: Readonly<Record<string, string>>;
  /** What follows the name of the program; `start` unless told. */
  args?: readonly string[];
};

/** How a process ended. `code` is null when a signal ended it. */
export type Ending = { code: number | null; stdout: string; stderr: string };

export type ProxyProcess = {
  /** `http://127.0.0.1:PORT`, or `https:` where that is set. */
  readonly url: string;
  readonly pid: number | undefined;
  /** Everything that it has written so far, to both outputs. */
  output(): string;
  /** Resolves when it has said once more where it serves: that settings which were changed meanwhile are in use. Throws when it ends instead. */
  servedAgain(): Promise<void>;
  /** Resolves when it has ended by itself. */
  ended(): Promise<Ending>;
  /** SIGTERM; resolves when it has ended. A process that has ended already gives its ending again. */
  stop(): Promise<Ending>;
  /** SIGKILL; resolves when it has ended. */
  kill(): Promise<Ending>;
  /** SIGSTOP: keeps its connections and says nothing more. */
  freeze(): void;
  /** SIGCONT. */
  thaw(): void;
};

/** As it is installed: from its sources it starts in twice the time. Whoever runs the tests builds it before. */
const PROGRAM = join(import.meta.dirname, '../compiled/main.js');
/** So that Node compiles the program once, and not at each of hundreds of starts. */
const COMPILED = join(import.meta.dirname, '../.cache/compiled');
/** Ends what hangs: Node has to load the program from its source, on a machine that is busy with LXD. */
const START_DEADLINE_MS = 240_000;
/** The line for the operator, which is the last that it says of its start; the log may name addresses before. */
const ADDRESS = /\bRollcall .*is at (https?:\/\/127\.0\.0\.1:\d+)\b.*\n/;
const PORT_TAKEN = /listen: 127\.0\.0\.1:\d+ is in use/;
/** Ends what hangs. */
const STUCK_MS = 240_000;

/** Starts it, with a port of its own unless `env` names one; resolves when it serves, throws with its output if it ends. */
export async function startProxy(options: ProxyOptions): Promise<ProxyProcess> {
  const run = launch(options, await freePort());
  const url = await run.served;
  if (url === null) {
    const { stdout, stderr } = await run.ended();
    // Between the look for a free port and its use another test may have got it.
    if (options.env?.['ROLLCALL_LISTEN'] === undefined && PORT_TAKEN.test(stderr)) return startProxy(options);
    throw new Error(`the proxy does not serve:\n${stdout}${stderr}`);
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

/** Runs it until it ends by itself. One that serves instead is stopped, and then has an address in its output. */
export async function runProxy(options: ProxyOptions): Promise<Ending> {
  const run = launch(options, await freePort());
  if ((await run.served) !== null) run.child.kill('SIGTERM');
  return run.ended();
}

/**
 * Above 10080, the highest that browsers and `fetch` refuse. Below those that the system gives to connections: it is listened on
 * again after a restart, when another test might have got it.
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
  // `close` comes when the outputs have been read to their ends, too.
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
    /** Where it says that it serves; null when it ends without saying so. */
    served,
    servedAgain() {
      const before = stdout().length;
      return new Promise<void>((resolve, reject) => {
        const look = (): void => {
          if (!ADDRESS.test(stdout().slice(before))) return;
          child.stdout.off('data', look);
          resolve();
        };
        child.stdout.on('data', look);
        void closed.then(() => reject(new Error(`the proxy ended:\n${stdout()}${stderr()}`)));
      });
    },
    async ended(): Promise<Ending> {
      const stuck = setTimeout(() => child.kill('SIGKILL'), STUCK_MS);
      await closed;
      clearTimeout(stuck);
      return { code: child.exitCode, stdout: stdout(), stderr: stderr() };
    },
  };
}

/** Everything that was written so far; registered before anybody who looks at it. */
function collect(child: ChildProcess, output: 'stdout' | 'stderr'): () => string {
  let text = '';
  child[output]?.setEncoding('utf8').on('data', (chunk: string) => {
    text += chunk;
  });
  return () => text;
}
