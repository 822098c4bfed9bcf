/**
 * History records whose values are still JSON text. The worker thread sends long reads in this form, because
 * copying a parsed value between threads costs more than twice as much as parsing it.
 */

import { ok } from '../util/result.ts';
import type { Fact, HistoryStore, Json, StoreResult } from './store.ts';

export type UnparsedFact = Omit<Fact, 'value'> & { value: string | null };

export type UnparsedOver = (...args: Parameters<HistoryStore['over']>) => StoreResult<UnparsedFact[]>;
export type UnparsedAt = (...args: Parameters<HistoryStore['at']>) => StoreResult<UnparsedFact[]>;

const parseFact = ({ kind, name, fromMs, value }: UnparsedFact): Fact => ({
  kind,
  name,
  fromMs,
  value: value === null ? null : fromText(value),
});

/** Invalid JSON is returned as a string. It matches no schema, so readers count it as unreadable. */
function fromText(text: string): Json {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

export const parsing =
  <Args extends unknown[]>(read: (...args: Args) => StoreResult<UnparsedFact[]>) =>
  async (...args: Args): StoreResult<Fact[]> => {
    const facts = await read(...args);
    return facts.ok ? ok(facts.value.map(parseFact)) : facts;
  };
