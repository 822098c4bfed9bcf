/** Messages from the main thread to the store's worker thread. */
import type { HistoryStore } from '../store.ts';

export type Method = Exclude<keyof HistoryStore, 'close'>;
export type Args = { [M in Method]: Parameters<HistoryStore[M]> };

/** The reply has the same `id`. `close` is the last call. */
export type Call = { [M in Method]: { id: number; method: M; args: Args[M] } }[Method] | Close;
type Close = { id: number; method: 'close' };
