/**
 * Shared code for reading an endpoint: sends the request, unwraps the envelope and parses the content with a
 * schema.
 */

import { z } from 'zod';
import { type Result, ok } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { parseEnvelopeParts } from '../envelope.ts';
import type { LenientResult } from '../parse-lenient.ts';

/** Go sends null for an empty list or map, and older servers omit the field. */
export const listOf = <T extends z.core.$ZodType>(item: T) =>
  z.nullish(z.array(item)).transform((list) => list ?? []);
export const strings = listOf(z.string());
/** Schema for a response whose `metadata` is a list. The list may be null but not missing. */
export const responseListOf = <T extends z.core.$ZodType>(item: T) =>
  z.nullable(z.array(item)).transform((list) => list ?? []);
/** For fields added by an API extension, which are null on servers without it. */
export const orNull = <T extends z.core.$ZodType>(schema: T) =>
  z.nullish(schema).transform((value) => value ?? null);
export const stringMap = z
  .record(z.string(), z.string())
  .nullish()
  .transform((map) => map ?? {});
export const text = (fallback = ''): z.ZodType<string> =>
  z
    .string()
    .nullish()
    .transform((value) => (value === null || value === undefined || value === '' ? fallback : value));

/** Parses a Go timestamp to Unix ms. Go's zero time (year 1) becomes null. */
export const instant = z
  .string()
  .nullish()
  .transform((value) => {
    const atMs = Date.parse(value ?? '');
    return Number.isNaN(atMs) || atMs <= 0 ? null : atMs;
  });

/** A parsed response with its origin and duration. `leftOut` is set if invalid parts were dropped. */
export type Fetched<T> = {
  value: T;
  origin: string;
  ms: number;
  /** Set if this is an earlier or late response to a costly request. */
  ageMs?: number;
  /** The `Date` header. */
  date?: string | null;
  leftOut?: Failure | null | undefined;
};
export type ReadResult<T> = Promise<Result<Fetched<T>, Failure>>;

type Parsed<T> = Result<LenientResult<T>, Failure>;

type ResponseCacheEntry<T> = { last: { body: Buffer; parsed: Parsed<T> } | null };

export type ResponseCache<T> = (client: object, origin: string) => ResponseCacheEntry<T>;

/**
 * Caches the last response of a frequently polled endpoint, so that identical bytes are not parsed again.
 * `scope` selects one entry per server or one per cluster.
 */
export function createResponseCache<T>(scope: 'server' | 'cluster'): ResponseCache<T> {
  const caches = new WeakMap<object, Map<string, ResponseCacheEntry<T>>>();
  return (client, origin) => {
    const key = scope === 'server' ? origin : '';
    return caches.getOrInsertComputed(client, () => new Map()).getOrInsert(key, { last: null });
  };
}

/**
 * Copies the body into its own memory. A short body is a slice of Node's shared buffer pool, so caching it
 * would retain the whole pool block.
 */
function copyUnpooled(body: Buffer): Buffer {
  const own = Buffer.allocUnsafeSlow(body.length);
  body.copy(own);
  return own;
}

/** Sends `GET origin + path` and parses its `metadata` with `schema`. */
export async function read<T>(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  path: string,
  schema: z.core.$ZodType<T>,
  options: GetOptions,
  cache?: ResponseCache<T>,
): ReadResult<T> {
  const entry = cache?.(client, origin);
  const last = entry?.last;
  const response = await client.get(origin, path, options);
  if (!response.ok) return response;
  const { body, status, ms, date, ageMs } = response.value;
  const parsed =
    last?.body.equals(body) === true
      ? last.parsed
      : parseEnvelopeParts(body.toString('utf8'), status, schema, `GET ${path}`);
  if (entry !== undefined && parsed !== last?.parsed) entry.last = { body: copyUnpooled(body), parsed };
  if (!parsed.ok) return parsed;
  const { value, leftOut: why } = parsed.value;
  const leftOut: Failure | null = why === null ? null : { kind: 'garbage', message: `GET ${path}: ${why}` };
  return ok({ value, origin, ms, date, leftOut, ...(ageMs !== undefined && { ageMs }) });
}
