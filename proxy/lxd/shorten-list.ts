/** Makes a long list shorter while it arrives: as a whole, the instances of a large cluster take hundreds of megabytes. */

/** In the order in which the pieces come; gives what is left of each. */
export type Shortener = (piece: Buffer) => Buffer;

const [QUOTE, ESCAPE, OPEN_OBJECT, CLOSE_OBJECT, OPEN_LIST, CLOSE_LIST] = Buffer.from('"\\{}[]');
/** Of the entries of `metadata` in the envelope of LXD: the answer, the list, the entry. */
const ENTRY_DEPTH = 3;

/** `shorten`: takes an entry, and gives what is to be left of it, as JSON. */
export function listShortener(shorten: (entry: unknown) => unknown): Shortener {
  let depth = 0;
  let inText = false;
  let escaped = false;
  /** What has come of an entry that goes on in the next piece. */
  let begun: Buffer[] = [];

  const shortened = (entry: Buffer): Buffer => {
    try {
      return Buffer.from(JSON.stringify(shorten(JSON.parse(entry.toString()))));
    } catch {
      // Whoever reads the whole tells what is wrong with it.
      return entry;
    }
  };

  return (piece) => {
    const left: Buffer[] = [];
    let from = 0;
    for (let at = 0; at < piece.length; at += 1) {
      const byte = piece[at];
      if (inText) {
        if (escaped) escaped = false;
        else if (byte === ESCAPE) escaped = true;
        else if (byte === QUOTE) inText = false;
      } else if (byte === QUOTE) inText = true;
      else if (byte === OPEN_OBJECT || byte === OPEN_LIST) {
        depth += 1;
        if (depth !== ENTRY_DEPTH) continue;
        left.push(piece.subarray(from, at));
        from = at;
      } else if (byte === CLOSE_OBJECT || byte === CLOSE_LIST) {
        depth -= 1;
        if (depth !== ENTRY_DEPTH - 1) continue;
        left.push(shortened(Buffer.concat([...begun, piece.subarray(from, at + 1)])));
        begun = [];
        from = at + 1;
      }
    }
    (depth < ENTRY_DEPTH ? left : begun).push(piece.subarray(from));
    return Buffer.concat(left);
  };
}
