/** Lets a read of several steps abort at the first store failure, without checking each result. */

import { type Result, ok } from '#core/util/result.ts';
import type { StoreFailure } from '../store.ts';

class StoreReadError extends Error {
  readonly failure: StoreFailure;
  constructor(failure: StoreFailure) {
    super(failure.message);
    this.failure = failure;
  }
}

export const unwrap = async <T>(stored: Promise<Result<T, StoreFailure>>): Promise<T> => {
  const result = await stored;
  if (!result.ok) throw new StoreReadError(result.error);
  return result.value;
};

export function stopIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted) throw new StoreReadError({ kind: 'closed', message: 'the read was canceled' });
}

export async function catchStoreErrors<T>(work: () => Promise<T>): Promise<Result<T, StoreFailure>> {
  try {
    return ok(await work());
  } catch (error) {
    if (error instanceof StoreReadError) return { ok: false, error: error.failure };
    throw error;
  }
}
