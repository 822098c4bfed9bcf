/** Restarts the service inside the same process to apply a new configuration. */

import { isDeepStrictEqual } from 'node:util';

export type Restarter<Settings, Run> = {
  /**
   * Closes the current service and starts a new one, unless the configuration is unchanged. Resolves to null
   * if `close` was called in the meantime, and rejects if the service fails to start.
   */
  serve(settings: Settings): Promise<Run | null>;
  /** The service that is running, or null while one starts or stops. */
  current(): Run | null;
  /** Stops permanently. A service that is still starting is closed as soon as it has started. */
  close(): Promise<void>;
};

/** Only one service runs at a time, because they all listen on the same address. */
export function createRestarter<Settings, Run extends { close(): Promise<void> }>(
  serve: (settings: Settings) => Promise<Run>,
): Restarter<Settings, Run> {
  let last: Promise<Run | null> = Promise.resolve(null);
  /**
   * The most recently requested configuration. Used to skip duplicate restarts, because enrollment and the
   * file watcher can both request the same one.
   */
  let requested: Settings | null = null;
  let closed = false;
  let current: Run | null = null;

  const enqueue = (next: () => Promise<Run | null>): Promise<Run | null> => {
    const previous = last;
    const run = (async () => {
      const running = await previous;
      current = null;
      await running?.close();
      current = await next();
      return current;
    })();
    // Ignore the error here, because the caller receives it from `run`. After a failed start there is no
    // service to close.
    last = run.catch(() => {
      requested = null;
      return null;
    });
    return run;
  };

  return {
    serve(settings) {
      if (isDeepStrictEqual(settings, requested)) return last;
      requested = settings;
      return enqueue(async () => (closed ? null : serve(settings)));
    },
    current: () => current,
    async close() {
      closed = true;
      await enqueue(async () => null);
    },
  };
}
