/** Reads a long list again and again, and parses only the entries that have changed. */

import { hash } from 'node:crypto';
import { z } from 'zod';
import type { GetOptions, LxdClient } from '../client.ts';
import { listShortener } from '../shorten-list.ts';
import { type ReadResult, createResponseCache, read, responseListOf } from './read.ts';

/** An unchanged entry is the same object as in the previous result, and an unchanged list is the same array. */
export type LongListReader<T> = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  options: GetOptions,
) => ReadResult<T[]>;

/** `strip` removes what `schema` does not need from an entry. */
export function createLongListReader<T>(
  path: string,
  schema: z.ZodType<T>,
  strip: (entry: unknown) => object,
): LongListReader<T> {
  const lastResponse = createResponseCache<T[]>('cluster');
  /** By the digest of their JSON. */
  let previous = new Map<unknown, T>();

  return async (client, origin, options) => {
    const current = new Map<unknown, T>();
    // An invalid entry stays in the body, so that lenient parsing can save the rest of it and report the fault.
    const toDigest = (json: Buffer): string | object => {
      const digest = hash('sha256', json, 'base64');
      const stripped = (): object => strip(JSON.parse(json.toString()));
      const entry = previous.get(digest) ?? schema.safeParse(stripped()).data;
      if (entry === undefined) return stripped();
      current.set(digest, entry);
      return digest;
    };
    const Entry = z.unknown().transform((value, context): T => {
      const known = current.get(value);
      if (known !== undefined) return known;
      const parsed = schema.safeParse(value);
      if (parsed.success) return parsed.data;
      for (const issue of parsed.error.issues) context.addIssue({ ...issue });
      return z.NEVER;
    });
    const streaming = { ...options, shortener: () => listShortener(toDigest) };
    const response = await read(client, origin, path, responseListOf(Entry), streaming, lastResponse);
    if (response.ok) previous = current;
    return response;
  };
}
