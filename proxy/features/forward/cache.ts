/** A response cache that also deduplicates concurrent requests. */

/** `atMs` is the time the response arrived, or null while the request is in flight. */
type Entry<T> = { answer: Promise<T>; atMs: number | null; ttlMs: number; bytes: number };

export type CacheLimits = { maxEntries: number; maxBytes: number };

/** Loads a response and determines its TTL. `load` must not reject: failures are cached as responses. */
export type Question<T> = { load(): Promise<T>; ttlMsOf(answer: T): number };

/**
 * The TTL starts when the response arrives. The oldest entries are evicted when the count or size limit is
 * exceeded.
 */
export function createAnswerCache<T>(
  { maxEntries, maxBytes }: CacheLimits,
  sizeOf: (answer: T) => number,
  now: () => number,
) {
  const entries = new Map<string, Entry<T>>();
  let bytes = 0;
  const drop = (key: string): void => {
    bytes -= entries.get(key)?.bytes ?? 0;
    entries.delete(key);
  };
  const fit = (): void => {
    for (const key of [...entries.keys()]) {
      if (entries.size <= maxEntries && bytes <= maxBytes) return;
      drop(key);
    }
  };
  /** If the clock was set backwards, treat the entry as expired. */
  const stands = ({ atMs, ttlMs }: Entry<T>): boolean =>
    atMs === null || (now() >= atMs && now() - atMs < ttlMs);
  return {
    /** Whether `get` would be served without a new request. */
    holds(key: string): boolean {
      const held = entries.get(key);
      return held !== undefined && stands(held);
    },
    get(key: string, { load, ttlMsOf }: Question<T>): Promise<T> {
      const held = entries.get(key);
      if (held !== undefined && stands(held)) return held.answer;
      drop(key);
      const entry: Entry<T> = { answer: load(), atMs: null, ttlMs: 0, bytes: 0 };
      entries.set(key, entry);
      fit();
      void entry.answer.then((answer) => {
        entry.atMs = now();
        entry.ttlMs = ttlMsOf(answer);
        if (entries.get(key) !== entry) return;
        entry.bytes = sizeOf(answer);
        bytes += entry.bytes;
        fit();
      });
      return entry.answer;
    },
  };
}
