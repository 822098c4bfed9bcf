/** Puts the body of an answer together from its pieces. Pure. */

/** One is made for each request, hundreds a second: so it is one object, and no closures. */
export type Body = {
  /** What it will probably be. */
  likely: Buffer;
  /** So many bytes at its beginning are those of `likely`. They are not copied, since most answers are the same as the last. */
  sameBytes: number;
  /** What follows them. */
  pieces: Buffer[];
};

const EMPTY = Buffer.alloc(0);

export const createBody = (likely: Buffer = EMPTY): Body => ({ likely, sameBytes: 0, pieces: [] });

/** `piece` may be overwritten afterwards. */
export function addPiece(body: Body, piece: Buffer): void {
  const { likely, sameBytes, pieces } = body;
  const end = sameBytes + piece.length;
  const isSame = pieces.length === 0 && end <= likely.length && piece.compare(likely, sameBytes, end) === 0;
  if (isSame) body.sameBytes = end;
  else pieces.push(Buffer.from(piece));
}

/** `likely` itself where it has the same bytes. */
export function bytesOf({ likely, sameBytes, pieces }: Body): Buffer {
  const [first] = pieces;
  if (first === undefined && sameBytes === likely.length) return likely;
  if (first !== undefined && sameBytes === 0 && pieces.length === 1) return first;
  return Buffer.concat([likely.subarray(0, sameBytes), ...pieces]);
}
