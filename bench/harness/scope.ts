import { rmSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export type Closable = { close(): Promise<unknown> };

export type Scope = {
  /** Closes the resource when the scope ends. */
  own<T extends Closable>(resource: T): T;
  /** Creates a temporary directory that is deleted when the scope ends. */
  directory(): Promise<string>;
};

/** Runs `work`, then closes its resources in reverse order, even if it throws. */
export async function inScope<T>(work: (scope: Scope) => Promise<T>): Promise<T> {
  const owned: Closable[] = [];
  const own = <R extends Closable>(resource: R): R => {
    owned.push(resource);
    return resource;
  };
  try {
    return await work({
      own,
      async directory() {
        const path = await mkdtemp(join(tmpdir(), 'rollcall-bench-'));
        // Must be synchronous, because the event loop does not run after process.exit().
        const removeSync = () => rmSync(path, { recursive: true, force: true });
        process.once('exit', removeSync);
        own({
          async close() {
            process.off('exit', removeSync);
            await rm(path, { recursive: true, force: true });
          },
        });
        return path;
      },
    });
  } finally {
    for (const resource of owned.toReversed()) await resource.close();
  }
}
