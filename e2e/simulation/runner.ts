/** Runs scenarios in a worker thread, because the virtual environment replaces the globals of its thread. */

import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { Worker } from 'node:worker_threads';
import type { RunResult } from './run.ts';
import type { Scenario } from './scenario.ts';

/** Reported like an invariant. It fails if the product, the simulator or the checker throws or hangs. */
export const RUN_COMPLETES = 'run-completes';

/** The store syncs every transaction, which is much faster on a memory file system. */
const SCRATCH_ROOT = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();

export class Runner {
  readonly #scratch = mkdtempSync(join(SCRATCH_ROOT, 'rollcall-simulation-'));
  #worker: Worker | undefined;
  #previous: Promise<unknown> = Promise.resolve();

  /** Runs one scenario at a time, so that a test never receives the result of an earlier one that timed out. */
  run(scenario: Scenario): Promise<RunResult> {
    const result = this.#previous.then(() => this.#runInWorker(scenario));
    this.#previous = Promise.allSettled([result]);
    return result;
  }

  async #runInWorker(scenario: Scenario): Promise<RunResult> {
    this.#worker ??= new Worker(new URL('thread.ts', import.meta.url), {
      // The rest of the environment is omitted, so that a variable such as HTTP_PROXY cannot change a run.
      env: { TMPDIR: this.#scratch, ROLLCALL_LOG_LEVEL: process.env['ROLLCALL_LOG_LEVEL'] ?? 'silent' },
      resourceLimits: { maxYoungGenerationSizeMb: 192 },
    });
    this.#worker.postMessage(scenario, []);
    try {
      const result: RunResult = (await once(this.#worker, 'message'))[0];
      result.invariants.push({ invariant: RUN_COMPLETES, applied: 1, violations: [] });
      return result;
    } catch (error) {
      this.#worker = undefined;
      return {
        invariants: [
          {
            invariant: RUN_COMPLETES,
            applied: 1,
            violations: [{ kind: RUN_COMPLETES, atMs: 0, message: inspect(error) }],
          },
        ],
        messages: [],
        timeline: [],
        log: { steps: [], messages: [], plans: [], repairStartedAtMs: 0, repairedAtMs: 0 },
        startedAtMs: 0,
        endedAtMs: 0,
      };
    }
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
    rmSync(this.#scratch, { recursive: true, force: true });
  }
}
