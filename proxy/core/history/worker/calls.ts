/** Messages from the main thread to the store's worker thread. */

import type { StoreLocation } from '../location/location.ts';
import type { ConversionOptions } from '../migration/convert.ts';
import type { SqlStore } from '../sql/store.ts';

export type ThreadData = { location: StoreLocation; clusters: ConversionOptions['clusters'] };

export type Method = Exclude<keyof SqlStore, 'close' | 'at' | 'over'>;
export type Args = { [M in Method]: Parameters<SqlStore[M]> };

/** A call to a store method. The worker's reply carries the same `id`, and no call may follow `close`. */
export type Call = { [M in Method]: { id: number; method: M; args: Args[M] } }[Method] | Close;
type Close = { id: number; method: 'close' };
