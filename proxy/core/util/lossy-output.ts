/** A log that cannot be written loses lines. It must not end or stall the monitoring. */

import type { LogOutput } from './log.ts';

/** Lines are dropped while this much waits for a reader that has stalled. */
const MAX_BUFFERED_BYTES = 2 ** 20;

type Stream = Pick<NodeJS.WriteStream, 'isTTY' | 'writableLength'> & LogOutput;

export const lossy = (stream: Stream): LogOutput => ({
  isTTY: stream.isTTY,
  write: (line) => stream.writableLength < MAX_BUFFERED_BYTES && stream.write(line),
});
