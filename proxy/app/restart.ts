/** One run of the service after another in the same process, so that new settings can be served without a restart. */
import { isDeepStrictEqual } from 'node:util';

export type Handover<Settings, Run> = {
  /**
   * Closes the run before, if there is one, and then serves from these, unless it does so already. Null: it was ended meanwhile.
   * Rejects as `serve` does.
   */
  serve(settings: Settings): Promise<Run | null>;
  /** Ends it for good, whatever is under way: what is just being started is waited for and closed. */
  close(): Promise<void>;
};

/** `serve`: starts a run from settings. No two are ever there at once, as they listen on one address. */
export function createHandover<Settings, Run extends { close(): Promise<void> }>(
  serve: (settings: Settings) => Promise<Run>,
): Handover<Settings, Run> {
  let last: Promise<Run | null> = Promise.resolve(null);
  /** Whoever changes the settings asks for a new run, and so does whoever finds them changed. */
  let asked: Settings | null = null;
  let ended = false;

  const follow = (next: () => Promise<Run | null>): Promise<Run | null> => {
    const before = last;
    const run = (async () => {
      await (await before)?.close();
      return next();
    })();
    // What could not be started was told to whoever asked for it, and there is nothing of it to be closed.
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
