/**
 * Shrinks the entries of a JSON list while it streams in. The full instance list of a large cluster would
 * take hundreds of megabytes.
 */

/**
 * A streaming filter that receives each chunk of the body in order and returns the shortened output for it.
 */
export type Shortener = (piece: Buffer) => Buffer;

const [QUOTE, ESCAPE, OPEN_OBJECT, CLOSE_OBJECT, OPEN_LIST, CLOSE_LIST] = Buffer.from('"\\{}[]');
/** Nesting depth of a `metadata` entry: envelope, list, entry. */
const ENTRY_DEPTH = 3;

/** `shorten` maps the JSON of an entry to its replacement, and throws if it is invalid. */
export function listShortener(shorten: (json: Buffer) => unknown): Shortener {
  let depth = 0;
  let inString = false;
  let escaped = false;
  /** The start of an entry that continues in the next chunk. */
  let partialEntry: Buffer[] = [];

  const shortened = (entry: Buffer): Buffer => {
    try {
      return Buffer.from(JSON.stringify(shorten(entry)));
    } catch {
      // Pass invalid JSON through, so that the envelope parser reports the error.
      return entry;
    }
  };

  return (piece) => {
    const output: Buffer[] = [];
    let from = 0;
    for (let at = 0; at < piece.length; at += 1) {
      const byte = piece[at];
      if (inString) {
        if (escaped) escaped = false;
        else if (byte === ESCAPE) escaped = true;
        else if (byte === QUOTE) inString = false;
      } else if (byte === QUOTE) inString = true;
      else if (byte === OPEN_OBJECT || byte === OPEN_LIST) {
        depth += 1;
        if (depth !== ENTRY_DEPTH) continue;
        output.push(piece.subarray(from, at));
        from = at;
      } else if (byte === CLOSE_OBJECT || byte === CLOSE_LIST) {
        depth -= 1;
        if (depth !== ENTRY_DEPTH - 1) continue;
        const end = piece.subarray(from, at + 1);
        output.push(shortened(partialEntry.length === 0 ? end : Buffer.concat([...partialEntry, end])));
        partialEntry = [];
        from = at + 1;
      }
    }
    (depth < ENTRY_DEPTH ? output : partialEntry).push(piece.subarray(from));
    return Buffer.concat(output);
  };
}
