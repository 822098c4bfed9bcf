/** Removes the sources of nondeterminism from this thread: time, the network, randomness and the thread pool. */

import crypto from 'node:crypto';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { seededRandom, seededUuid } from '#sim/random.ts';
import { installNetwork } from './network.ts';
import { Scheduler } from './scheduler.ts';
import { installClocks, installTimers } from './time.ts';

export type VirtualEnvironment = {
  /** Runs `work` from the start of the clock, on an empty network. */
  run<T>(seed: number, work: () => Promise<T>): Promise<T>;
  /**
   * Runs `work` at the time when the last run ended, however often it is called. The servers of that run still
   * respond, but its timers never fire.
   */
  revisit<T>(work: () => Promise<T>): Promise<T>;
};

/** Cannot be undone. Call it before loading the product, because modules keep references to timer functions. */
export function installVirtualEnvironment(): VirtualEnvironment {
  const scheduler = new Scheduler();
  installTimers(scheduler);
  installClocks(scheduler);
  const resetNetwork = installNetwork(scheduler);

  let random = seededRandom(0);
  Object.assign(crypto, {
    randomUUID: () => seededUuid(random),
    randomBytes: (length: number) => Buffer.from(Array.from({ length }, () => Math.floor(random() * 256))),
  });

  for (const name of ['mkdir', 'readFile', 'rename', 'writeFile'] as const)
    Reflect.set(fs.promises, name, async (...args: unknown[]) => Reflect.apply(fs[`${name}Sync`], fs, args));
  const { subtle } = crypto.webcrypto;
  for (const name of ['digest', 'exportKey', 'generateKey', 'importKey', 'sign'] as const) {
    const method = subtle[name];
    Reflect.set(subtle, name, (...args: unknown[]) =>
      scheduler.pauseFor(Reflect.apply(method, subtle, args)),
    );
  }
  Object.assign(crypto, {
    scrypt: (
      password: string,
      salt: Buffer,
      length: number,
      options: crypto.ScryptOptions,
      done: (error: null, key: Buffer) => void,
    ) => done(null, crypto.scryptSync(password, salt, length, options)),
  });
  syncBuiltinESMExports();

  let endedAtMs = 0;
  return {
    async run(seed, work) {
      random = seededRandom(seed);
      resetNetwork();
      const result = await scheduler.drive(work);
      endedAtMs = scheduler.elapsedMs;
      return result;
    },
    revisit: (work) => scheduler.drive(work, endedAtMs),
  };
}
