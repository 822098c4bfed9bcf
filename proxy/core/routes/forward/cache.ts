/** A response cache that also deduplicates concurrent requests. */

/** `atMs` is the time the response arrived, or null while the request is in flight. */
type Entry<T> = { response: Promise<T>; atMs: number | null; ttlMs: number; bytes: number };

export type CacheLimits = { maxEntries: number; maxBytes: number };

/** Loads a response and determines its TTL. `load` must not reject: failures are cached as responses. */
export type CacheLoader<T> = { load(): Promise<T>; ttlMsOf(response: T): number };

/**
 * The TTL starts when the response arrives. The oldest entries are evicted when the count or size limit is
 * exceeded.
 */
export function createResponseCache<T>(
  { maxEntries, maxBytes }: CacheLimits,
  sizeOf: (response: T) => number,
  now: () => number,
) {
  const entries = new Map<string, Entry<T>>();
  let bytes = 0;
  const drop = (key: string): void => {
    bytes -= entries.get(key)?.bytes ?? 0;
    entries.delete(key);
  };
  const evict = (): void => {
    for (const key of [...entries.keys()]) {
      if (entries.size <= maxEntries && bytes <= maxBytes) return;
      drop(key);
    }
  };
  /** If the clock was set backwards, treat the entry as expired. */
  const isValid = ({ atMs, ttlMs }: Entry<T>): boolean =>
    atMs === null || (now() >= atMs && now() - atMs < ttlMs);
  return {
    /** Whether `get` would return a cached response instead of sending a request. */
    has(key: string): boolean {
      const cached = entries.get(key);
      return cached !== undefined && isValid(cached);
    },
    get(key: string, { load, ttlMsOf }: CacheLoader<T>): Promise<T> {
      const cached = entries.get(key);
      if (cached !== undefined && isValid(cached)) return cached.response;
      drop(key);
      const entry: Entry<T> = { response: load(), atMs: null, ttlMs: 0, bytes: 0 };
      entries.set(key, entry);
      evict();
      void entry.response.then((response) => {
        entry.atMs = now();
        entry.ttlMs = ttlMsOf(response);
        if (entries.get(key) !== entry) return;
        entry.bytes = sizeOf(response);
        bytes += entry.bytes;
        evict();
      });
      return entry.response;
    },
  };
}
