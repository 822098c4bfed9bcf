/** An opaque pagination cursor encodes the time and ID of the last item returned. */

import * as z from 'zod/mini';
import { StoreError } from './store-error.ts';

export type CursorPosition = { atMs: number; id: number };

const Parts = z.tuple([z.int(), z.int()]);

export const formatCursor = ({ atMs, id }: CursorPosition): string =>
  Buffer.from(JSON.stringify([atMs, id])).toString('base64url');

/** Throws `not-found` if the cursor did not come from `formatCursor`. */
export function parseCursor(cursor: string): CursorPosition {
  const parts = Parts.safeParse(parseJson(Buffer.from(cursor, 'base64url').toString()));
  if (!parts.success) throw new StoreError('not-found', `invalid cursor "${cursor}"`);
  const [atMs, id] = parts.data;
  return { atMs, id };
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
