import type { OnProgress } from '#core/history/sql/check/check-rows.ts';
import type { LogOutput } from '#core/util/log.ts';

const CLEAR_LINE = '\r\u001B[K';

/**
 * Shows the progress of `work` in one line of a terminal, and removes that line afterward. A spinner would stand still,
 * because SQLite blocks the thread.
 */
export async function withProgress<T>(
  stream: LogOutput,
  work: (onProgress?: OnProgress) => Promise<T>,
): Promise<T> {
  if (stream.isTTY !== true) return work();
  try {
    return await work((activity) => void stream.write(`${CLEAR_LINE}${activity} ...`));
  } finally {
    stream.write(CLEAR_LINE);
  }
}
