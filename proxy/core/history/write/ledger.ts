/** Caches the last written value of each history record of one kind, so that only changes are written. */

import { isDeepStrictEqual } from 'node:util';
import type * as z from 'zod/mini';
import type { Fact, Json } from '../store.ts';
import { readRow } from '../stored/read.ts';

export type Ledger<T extends Json> = {
  kind: string;
  get(name: string): T | undefined;
  names(): string[];
  /** Emits a history record and returns true if the value has changed. */
  put(name: string, fromMs: number, value: T): boolean;
  /** Emits a history record with a null value, which marks the entity as deleted from `fromMs`. */
  drop(name: string, fromMs: number): void;
  restore(fact: Fact): void;
  /** Makes the next `put` of each name emit a record. The names stay, so that a deletion is still recorded. */
  forgetValues(): void;
  clear(): void;
};

/** `toStored` removes the parts of a value that are neither stored nor compared. */
export function createLedger<T extends Json>(
  kind: string,
  schema: z.ZodMiniType<T>,
  emit: (fact: Fact) => void,
  toStored: (value: T) => T = (value) => value,
): Ledger<T> {
  /** An undefined value means that the stored record failed to parse, or is unknown. */
  const values = new Map<string, T | undefined>();
  return {
    kind,
    get: (name) => values.get(name),
    names: () => [...values.keys()],
    put(name, fromMs, value) {
      const previous = values.get(name);
      // Store the new object even if it is equal: other code references it too, so the old one can be freed.
      values.set(name, value);
      if (previous === value) return false;
      const stored = toStored(value);
      if (previous !== undefined && isDeepStrictEqual(toStored(previous), stored)) return false;
      emit({ kind, name, fromMs, value: stored });
      return true;
    },
    drop(name, fromMs) {
      if (values.delete(name)) emit({ kind, name, fromMs, value: null });
    },
    restore(fact) {
      // Parse errors were already reported when the state was loaded.
      values.set(fact.name, readRow(schema, fact, []));
    },
    forgetValues() {
      for (const name of values.keys()) values.set(name, undefined);
    },
    clear: () => values.clear(),
  };
}
