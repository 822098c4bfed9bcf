/**
 * What the tests need from a browser. Debian has no geckodriver and its WebKitGTK speaks only classic
 * WebDriver, so each browser has its own small implementation.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Server } from 'node:http';
import { expect, vi } from 'vitest';
import { z } from 'zod';

export type Driver = {
  /**
   * Closes the current tab and opens the URL in a new one. A navigation would cancel the imports of the
   * previous page while it still runs, and that page would report them as errors.
   */
  open(url: string): Promise<void>;
  /** The value of the expression must be JSON. */
  evaluate(expression: string): Promise<unknown>;
  /** Both protocols use the same input sources: https://www.w3.org/TR/webdriver2/#actions */
  perform(source: object): Promise<void>;
  /** The URLs of the requests that have not finished. */
  pendingRequests(): string[];
  /** Console errors, uncaught exceptions, policy violations and failed responses since the last call. */
  takeErrors(): Promise<string[]>;
};

export type Launch = {
  /** A temporary home directory. */
  home: string;
  /** Registers a cleanup, which also runs if the launch fails later. */
  defer(cleanup: () => Promise<unknown>): void;
};

export type Engine = {
  name: string;
  /** The reason to skip this browser, or undefined if it is available. */
  whyNot: string | undefined;
  launch(options: Launch): Promise<Driver>;
};

export const WINDOW = { width: 1440, height: 900 };

export const WAIT = { timeout: 30_000, interval: 100 };

export const failedResponse = (url: string, status: number): string => `${url} responded with ${status}`;

/** Listens on a free loopback port, and returns the port. */
export async function listen(server: Server, defer: Launch['defer']): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  defer(async () => server.close().closeAllConnections());
  return z.object({ port: z.number() }).parse(server.address()).port;
}

export type Program = {
  /** Waits until the output matches, and returns the first group. */
  printed(pattern: RegExp): Promise<string>;
};

/** Starts a program that has no access to the user's home directory, display or message bus. */
export function startProgram(
  { home, defer }: Launch,
  [program, ...args]: readonly [string, ...string[]],
  env: Readonly<Record<string, string>> = {},
): Program {
  const child = spawn(program, args, {
    env: {
      PATH: process.env['PATH'],
      HOME: home,
      TMPDIR: home,
      LANG: 'C.UTF-8',
      DBUS_SESSION_BUS_ADDRESS: 'disabled:',
      DBUS_SYSTEM_BUS_ADDRESS: 'disabled:',
      NO_AT_BRIDGE: '1',
      ...env,
    },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
  const stop = (): boolean => child.kill('SIGTERM');
  process.once('exit', stop);
  // Subprocesses inherit the pipes, so `close` also waits for them.
  const closed = once(child, 'close').finally(() => process.off('exit', stop));
  defer(() => {
    stop();
    return closed;
  });
  return {
    async printed(pattern) {
      await vi.waitFor(() => expect(output, `the output of ${program}`).toMatch(pattern), WAIT);
      return pattern.exec(output)?.[1] ?? '';
    },
  };
}
