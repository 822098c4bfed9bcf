import { LRUCache } from 'lru-cache';

/**
 * Creates a map that drops its least recently used entry when it is full. The library's `max` option would
 * allocate every slot in advance, although most of these maps stay almost empty.
 */
export const boundedMap = <V extends {}>(maxEntries: number): LRUCache<string, V> =>
  new LRUCache({ maxSize: maxEntries, sizeCalculation: () => 1 });
