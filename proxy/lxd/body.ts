/** Assembles a response body from chunks. */

/**
 * The state of a partly received body. It is a plain object without closures, because hundreds are created
 * per second.
 */
export type BodyBuffer = {
  /** The expected body, usually that of the previous response. */
  likely: Buffer;
  /**
   * The number of leading bytes that match the expected body, `likely`. They are not copied, because most
   * responses equal the previous one.
   */
  sameBytes: number;
  /** The chunks after the matching prefix. */
  pieces: Buffer[];
};

const EMPTY = Buffer.alloc(0);

export const createBodyBuffer = (likely: Buffer = EMPTY): BodyBuffer => ({
  likely,
  sameBytes: 0,
  pieces: [],
});

/** Appends a chunk to the body. The caller may overwrite `piece` afterwards. */
export function addPiece(body: BodyBuffer, piece: Buffer): void {
  const { likely, sameBytes, pieces } = body;
  const end = sameBytes + piece.length;
  const isSame = pieces.length === 0 && end <= likely.length && piece.compare(likely, sameBytes, end) === 0;
  if (isSame) body.sameBytes = end;
  else pieces.push(Buffer.from(piece));
}

/**
 * Returns the complete body. If it equals the expected body, the `likely` buffer is returned without copying.
 */
export function bytesOf({ likely, sameBytes, pieces }: BodyBuffer): Buffer {
  const [first] = pieces;
  if (first === undefined && sameBytes === likely.length) return likely;
  if (first !== undefined && sameBytes === 0 && pieces.length === 1) return first;
  return Buffer.concat([likely.subarray(0, sameBytes), ...pieces]);
}
