import { createHash } from 'node:crypto';
import { failure } from './envelope.ts';
import type { SimResponse } from './envelope.ts';

export const etagHash = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex');

/** Returns a 412 response if the `If-Match` header is present and does not match the ETag of `value`. */
export function etagMismatch(ifMatch: string | undefined, value: unknown): SimResponse | undefined {
  if (!ifMatch) return undefined;
  const [current, expected] = [etagHash(value), ifMatch.replaceAll('"', '')];
  return current === expected ? undefined : failure(412, `ETag doesn't match: ${current} vs ${expected}`);
}
