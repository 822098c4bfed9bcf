/** Restarts the service inside the same process to apply a new configuration. */
import { isDeepStrictEqual } from 'node:util';

export type Handover<Settings, Run> = {
  /**
   * Closes the current service and starts a new one, unless the configuration is unchanged. Resolves to null
   * if `close` was called in the meantime, and rejects if the service fails to start.
   */
  serve(settings: Settings): Promise<Run | null>;
  /** Stops permanently. A service that is still starting is closed as soon as it has started. */
  close(): Promise<void>;
};

/** Only one service runs at a time, because they all listen on the same address. */
export function createHandover<Settings, Run extends { close(): Promise<void> }>(
  serve: (settings: Settings) => Promise<Run>,
): Handover<Settings, Run> {
  let last: Promise<Run | null> = Promise.resolve(null);
  /** Used to skip duplicates: enrollment and the file watcher can both request the same restart. */
  let asked: Settings | null = null;
  let ended = false;

  const follow = (next: () => Promise<Run | null>): Promise<Run | null> => {
    const before = last;
    const run = (async () => {
      await (await before)?.close();
      return next();
    })();
    // The caller receives the error through `run`. A failed start leaves no service to close.
    last = run.catch(() => {
      asked = null;
      return null;
    });
    return run;
  };

  return {
    serve(settings) {
      if (isDeepStrictEqual(settings, asked)) return last;
      asked = settings;
      return follow(async () => (ended ? null : serve(settings)));
    },
    async close() {
      ended = true;
      await follow(async () => null);
    },
  };
}
