import { spawn } from 'node:child_process';
import { text } from 'node:stream/consumers';
import type { Product } from './cluster.ts';

/** The commands and variable names of one product. */
export type Software = {
  product: Product;
  /** For example, `LXD 5.0.2`. */
  label: string;
  /** The program and its leading arguments. */
  daemon: readonly string[];
  client: readonly string[];
  /** Names of the variables that hold the daemon's directory and the client's configuration directory. */
  dirVariable: string;
  clientDirVariable: string;
  /** Reads a preseed from standard input. */
  init: readonly string[];
  /** Arguments for `client` that add a certificate file to the trust store. */
  trust(certFile: string, name: string): readonly string[];
};

/** A value, or the reason to skip the tests that need it. */
export type MaybeAvailable<T> = T | { missing: string };

const TIMEOUT_MS = 240_000;

export type RunOptions = { cwd?: string; input?: string };

/** Runs a program and returns its standard output. On failure, throws with its standard error. */
export async function run(
  command: readonly string[],
  env: NodeJS.ProcessEnv,
  { cwd, input = '' }: RunOptions = {},
): Promise<string> {
  const [program = '', ...args] = command;
  const child = spawn(program, args, {
    ...(cwd !== undefined && { cwd }),
    env,
    stdio: 'pipe',
    timeout: TIMEOUT_MS,
    // `lxc exec` forwards SIGTERM to the instance, and keeps waiting.
    killSignal: 'SIGKILL',
  });
  const ended = new Promise<number | null>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', resolve);
  });
  // Ignore EPIPE from a program that exits without reading its input. The exit code decides.
  child.stdin.on('error', () => undefined);
  child.stdin.end(input);
  const [stdout, stderr, code] = await Promise.all([text(child.stdout), text(child.stderr), ended]);
  if (code !== 0) throw new Error(`${command.join(' ')}: exit ${code}: ${stderr.trim() || stdout.trim()}`);
  return stdout;
}
