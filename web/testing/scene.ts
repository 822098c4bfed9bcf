/** Connects to the real proxy at the end of a scene. The scenes are in `e2e/scenes/`. */

import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';

export type SmallSceneName = 'small site' | 'standalone' | 'dead standalone';
export type SceneName = 'healthy' | 'failed host' | 'no quorum' | 'resolved' | 'site' | SmallSceneName;

export type Scene = {
  /** Sends the operator's session, unless `init` has a cookie. */
  fetch(url: string, init?: RequestInit): Promise<Response>;
  close(): Promise<void>;
};

/** The store syncs every transaction, which is much faster on a memory file system. */
const SCRATCH_ROOT = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();

export function playScene(name: SceneName): Scene {
  const scratch = mkdtempSync(join(SCRATCH_ROOT, 'rollcall-scene-'));
  const worker = new Worker(join(import.meta.dirname, '../../e2e/scenes/thread.ts'), {
    workerData: name,
    // The rest of the environment is omitted, so that a variable such as HTTP_PROXY cannot change a scene.
    env: { TMPDIR: scratch, NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'] },
  });
  const failure = once(worker, 'error').then(([error]) => error);
  let previous: Promise<unknown> = Promise.resolve();

  async function send(url: string, { method = 'GET', headers, body }: RequestInit): Promise<Response> {
    worker.postMessage({ url, method, headers, payload: body }, []);
    const [{ status, text }] = await Promise.race([
      once(worker, 'message'),
      failure.then((error) => Promise.reject(error)),
    ]);
    return new Response(text.replaceAll(new RegExp(`${scratch}/[\\w-]+`, 'g'), '/srv/rollcall') || null, {
      status,
    });
  }

  return {
    fetch(url, init = {}) {
      const response = previous.then(() => send(url, init));
      previous = Promise.allSettled([response]);
      return response;
    },
    async close() {
      await worker.terminate();
      rmSync(scratch, { recursive: true, force: true });
    },
  };
}
