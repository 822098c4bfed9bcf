import { unreachableInstance, apiInstance, fullParts } from './api-instance.ts';
import type { StateContext } from './api-state.ts';
import type { Instance } from './instance.ts';

type Recursion = 1 | 2;

type View = {
  recursion: Recursion;
  instances: readonly Instance[];
  locationOf: (instance: Instance) => { location: string; isAbsent: boolean };
};

type CacheEntry = { location: string; isAbsent: boolean; text: string };

/** Caches the JSON of each instance until it changes, because a list of thousands is several megabytes. */
export class ListCache {
  readonly #context: StateContext;
  readonly #entries: Record<Recursion, WeakMap<Instance, CacheEntry>> = {
    1: new WeakMap(),
    2: new WeakMap(),
  };
  readonly #joined = new Map<string, { texts: readonly string[]; json: Buffer }>();

  constructor(context: StateContext) {
    this.#context = context;
  }

  /** Returns a JSON array. `key` identifies the list across requests. */
  json(key: string, { recursion, instances, locationOf }: View): Buffer {
    const texts = instances.map((instance) => this.#text(recursion, instance, locationOf(instance)));
    const cached = this.#joined.get(key);
    if (cached && isSame(cached.texts, texts)) return cached.json;
    const json = Buffer.from(`[${texts.join(',')}]`);
    this.#joined.set(key, { texts, json });
    return json;
  }

  #text(recursion: Recursion, instance: Instance, { location, isAbsent }: Omit<CacheEntry, 'text'>): string {
    const cached = this.#entries[recursion].get(instance);
    if (cached?.location === location && cached.isAbsent === isAbsent) return cached.text;
    const { seed, world } = this.#context;
    const body = isAbsent
      ? unreachableInstance(instance, location, world.version)
      : apiInstance(instance, { seed, location });
    const more = () =>
      isAbsent ? { backups: null, state: null, snapshots: null } : fullParts(instance, this.#context);
    const text = JSON.stringify(recursion === 2 ? { ...body, ...more() } : body);
    this.#entries[recursion].set(instance, { location, isAbsent, text });
    return text;
  }
}

const isSame = (one: readonly string[], other: readonly string[]): boolean =>
  one.length === other.length && one.every((text, index) => text === other[index]);
