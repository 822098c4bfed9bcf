/**
 * Persists what is known about a cluster's addresses. After a restart, the cluster stays reachable even if all
 * configured endpoints have been replaced, and a member without a route is not mistaken for one that is down. The
 * file is only a cache, so errors are logged and otherwise ignored.
 */

import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { type KnownAddresses, NO_ADDRESSES } from '../lxd/endpoints.ts';

const SavedRoute = z.union([
  z.object({ via: z.enum(['advertised', 'endpoint']), origin: z.url({ protocol: /^https$/ }) }),
  z.object({ via: z.literal('none') }),
]);
const EndpointFile = z.object({
  endpoints: z.array(z.string()),
  routes: z.record(z.string(), SavedRoute).default({}),
  shared: z.array(z.string()).default([]),
});

export const endpointCacheFile = (dataDir: string, key: string): string =>
  join(dataDir, `${key}.endpoints.json`);

/** Throws if the text is invalid. */
export const parseEndpointCache = (text: string): KnownAddresses => EndpointFile.parse(JSON.parse(text));

export type EndpointCache = {
  /** Returns no addresses if the file is missing or invalid. */
  load(key: string): Promise<KnownAddresses>;
  /**
   * Replaces the cached endpoints. The promise never rejects, and of several concurrent calls the last one
   * wins.
   */
  save(key: string, known: KnownAddresses): Promise<void>;
};

export function createEndpointCache(dataDir: string, onError: (error: unknown) => void): EndpointCache {
  const fileOf = (key: string): string => endpointCacheFile(dataDir, key);
  const write = async (key: string, known: KnownAddresses): Promise<void> => {
    try {
      await mkdir(dataDir, { recursive: true });
      const scratch = `${fileOf(key)}.new`;
      await writeFile(scratch, `${JSON.stringify(known)}\n`);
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
        return parseEndpointCache(await readFile(fileOf(key), 'utf8'));
      } catch (error) {
        const missing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
        if (!missing) onError(error);
        return NO_ADDRESSES;
      }
    },
    save(key, known) {
      last = last.then(() => write(key, known));
      return last;
    },
  };
}
