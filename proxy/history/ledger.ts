/** The facts of one kind that hold, as they were written last: says which are new. */
import { isDeepStrictEqual } from 'node:util';
import type * as z from 'zod/mini';
import type { Fact, Json } from './store.ts';
import { readRow } from './stored/read.ts';

export type Ledger<T extends Json> = {
  kind: string;
  get(name: string): T | undefined;
  names(): string[];
  /** Emits the fact where it says anything else than the one that holds; gives whether it does. */
  put(name: string, fromMs: number, value: T): boolean;
  /** From now on there is no such thing. */
  drop(name: string, fromMs: number): void;
  /** A fact of this kind that holds, as the store has it. */
  restore(fact: Fact): void;
  clear(): void;
};

export function createLedger<T extends Json>(
  kind: string,
  schema: z.ZodMiniType<T>,
  emit: (fact: Fact) => void,
): Ledger<T> {
  /** Undefined: it could not be read, and is only known to be there. */
  const held = new Map<string, T | undefined>();
  return {
    kind,
    get: (name) => held.get(name),
    names: () => [...held.keys()],
    put(name, fromMs, value) {
      const known = held.get(name);
      // The newer of two that say the same is in use elsewhere, too.
      held.set(name, value);
      if (isDeepStrictEqual(known, value)) return false;
      emit({ kind, name, fromMs, value });
      return true;
    },
    drop(name, fromMs) {
      if (held.delete(name)) emit({ kind, name, fromMs, value: null });
    },
    restore(fact) {
      // That it can't be read was told when it was recalled.
      held.set(fact.name, readRow(schema, fact, []));
    },
    clear: () => held.clear(),
  };
}
