/**
 * Persists member addresses across restarts, so the cluster stays reachable after all configured endpoints
 * have been replaced. The file is only a cache, so errors are logged and otherwise ignored.
 */
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';

const EndpointFile = z.object({ endpoints: z.array(z.string()) });

export type EndpointCache = {
  /** Returns an empty list if the file is missing or invalid. */
  load(key: string): Promise<string[]>;
  /**
   * Replaces the cached endpoints. The promise never rejects, and of several concurrent calls the last one
   * wins.
   */
  save(key: string, endpoints: readonly string[]): Promise<void>;
};

export function createEndpointCache(dataDir: string, onError: (error: unknown) => void): EndpointCache {
  const fileOf = (key: string): string => join(dataDir, `${key}.endpoints.json`);
  const write = async (key: string, endpoints: readonly string[]): Promise<void> => {
    try {
      await mkdir(dataDir, { recursive: true });
      const scratch = `${fileOf(key)}.new`;
      await writeFile(scratch, `${JSON.stringify({ endpoints })}\n`);
      await rename(scratch, fileOf(key));
    } catch (error) {
      onError(error);
    }
  };
  /** Writes are serialized because they share the temporary file. */
  let last = Promise.resolve();
  return {
    async load(key) {
      try {
        return EndpointFile.parse(JSON.parse(await readFile(fileOf(key), 'utf8'))).endpoints;
      } catch (error) {
        const missing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
        if (!missing) onError(error);
        return [];
      }
    },
    save(key, endpoints) {
      last = last.then(() => write(key, endpoints));
      return last;
    },
  };
}
