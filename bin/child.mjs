import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { LaunchError } from './progress.mjs';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];
const FOLLOW_PARENT = new URL('follow-parent.mjs', import.meta.url).href;

/**
 * Starts a Node process that shares the launcher's output and exits with it. The process has its own process
 * group, so it receives Ctrl-C only once, from the launcher. SIGUSR1 is disabled because it would open the
 * inspector and expose the process's memory to local users.
 *
 * @param {string} node path of the executable
 * @param {string[]} args
 * @param {{ cwd: string, env: NodeJS.ProcessEnv, input?: boolean }} options `input` passes stdin through
 */
export function startNode(node, args, { cwd, env, input = false }) {
  return spawn(node, ['--disable-sigusr1', '--import', FOLLOW_PARENT, ...args], {
    cwd,
    env,
    stdio: [input ? 'inherit' : 'ignore', 'inherit', 'inherit', 'ipc'],
    detached: process.platform !== 'win32',
  });
}

/**
 * Forwards signals to the child processes until all have exited.
 *
 * @param {import('node:child_process').ChildProcess[]} children
 * @returns {Promise<number>} the exit code of the first child to exit; the others then receive SIGTERM
 * @throws {LaunchError} if a child fails to start
 */
export async function superviseAll(children) {
  const forward = (signal) => {
    for (const child of children) child.kill(signal);
  };
  for (const signal of SIGNALS) process.on(signal, forward);
  const exits = children.map(waitForExit);
  try {
    return await Promise.race(exits);
  } finally {
    forward('SIGTERM');
    await Promise.allSettled(exits);
    for (const signal of SIGNALS) process.removeListener(signal, forward);
  }
}

/**
 * Runs the programs one after another. A signal skips the rest, but a failure does not.
 *
 * @param {string[][]} programs
 * @param {(args: string[]) => import('node:child_process').ChildProcess} start
 * @returns {Promise<number>} the exit code for the signal, or else that of the first failure
 */
export async function superviseInSequence(programs, start) {
  let interruption;
  const interrupt = (signal) => (interruption ??= signal);
  for (const signal of SIGNALS) process.on(signal, interrupt);
  try {
    let exitCode = 0;
    for (const args of programs) {
      const code = await superviseAll([start(args)]);
      if (interruption !== undefined) return 128 + constants.signals[interruption];
      exitCode ||= code;
    }
    return exitCode;
  } finally {
    for (const signal of SIGNALS) process.removeListener(signal, interrupt);
  }
}

/** Likely causes of the signals that kill a process without an error message. */
const SIGNAL_CAUSES = {
  SIGKILL: 'the system may have run out of memory',
  SIGILL: 'this Node build needs a newer CPU',
  SIGSEGV: 'Node crashed',
  SIGBUS: 'the disk or the memory may be full or faulty',
};

function waitForExit(child) {
  return new Promise((resolve, reject) => {
    child.on('error', ({ code, message }) => {
      // The error event also fires when sending a signal fails.
      if (child.pid !== undefined) return;
      reject(
        new LaunchError(
          `${child.spawnfile} cannot be started (${code ?? message})`,
          'check that it exists and is executable, and that the machine has free memory',
        ),
      );
    });
    child.on('exit', (code, signal) => {
      const cause = SIGNAL_CAUSES[signal];
      if (cause !== undefined) process.stderr.write(`rollcall: killed by ${signal}: ${cause}\n`);
      resolve(code ?? 128 + constants.signals[signal]);
    });
  });
}
