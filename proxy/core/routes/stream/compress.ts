/** Gzip for SSE streams. Each message is compressed once and shared by all clients. */

import { constants, deflateRawSync } from 'node:zlib';
import type { Sink } from './hub.ts';

/** The gzip header. The trailer is never sent. Source: RFC 1952, 2.3. */
const GZIP_HEADER = Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff]);

const compressed = new WeakMap<Buffer, Buffer>();

/**
 * A full flush makes each compressed message self-contained and byte-aligned, so it can be appended to any
 * client's gzip stream.
 */
function compress(frame: Buffer): Buffer {
  return compressed.getOrInsertComputed(frame, () =>
    deflateRawSync(frame, { finishFlush: constants.Z_FULL_FLUSH }),
  );
}

export function compressInto(sink: Sink): Sink {
  sink.write(GZIP_HEADER);
  return {
    write: (frame) => sink.write(compress(frame)),
    on: (event, listener) => sink.on(event, listener),
    end: () => sink.end(),
    destroy: () => sink.destroy(),
  };
}
