import * as z from 'zod/mini';
import type { Administrator } from './administrator.ts';
import type { Cancellable } from './cluster.ts';

const GoingOn = z.object({ status_code: z.int().check(z.lt(200)) });

export function cancellable(administrator: Administrator, id: string): Cancellable {
  const operation = `/1.0/operations/${id}`;
  const isRunning = async (): Promise<boolean> => {
    const current = await administrator.request({ method: 'GET', path: operation }).catch(() => null);
    return GoingOn.safeParse(current).success;
  };
  /** The operation may already have been canceled. */
  const end = async (): Promise<void> => {
    try {
      await administrator.request({ method: 'DELETE', path: operation });
    } catch (error) {
      if (await isRunning()) throw error;
    }
  };
  let cancelling: Promise<void> | undefined;
  return {
    operation,
    async cancel() {
      cancelling ??= end();
      await cancelling;
    },
  };
}
