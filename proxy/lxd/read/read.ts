/** How an endpoint is read: asked at one server, its envelope taken off, its content parsed by a narrow schema. */
import { z } from 'zod';
import { type Result, ok } from '../../result.ts';
import type { Failure } from '../../wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { parseEnvelopeParts } from '../envelope.ts';
import type { SoundParts } from '../sound-parts.ts';

/** Go sends null for an empty list or map, and an older server sends nothing. */
export const listOf = <T extends z.core.$ZodType>(item: T) =>
  z.nullish(z.array(item)).transform((list) => list ?? []);
export const strings = listOf(z.string());
/** A list that is the whole answer, and so has to be there. */
export const answerOf = <T extends z.core.$ZodType>(item: T) =>
  z.nullable(z.array(item)).transform((list) => list ?? []);
/** What an extension adds is null at a server without it. */
export const orNull = <T extends z.core.$ZodType>(schema: T) =>
  z.nullish(schema).transform((value) => value ?? null);
export const stringMap = z
  .record(z.string(), z.string())
  .nullish()
  .transform((map) => map ?? {});
export const text = (otherwise = ''): z.ZodType<string> =>
  z
    .string()
    .nullish()
    .transform((value) => (value === null || value === undefined || value === '' ? otherwise : value));

/** A time as Go writes it, as ms UTC; null where there is none, which Go writes as the year 1. */
export const instant = z
  .string()
  .nullish()
  .transform((value) => {
    const atMs = Date.parse(value ?? '');
    return Number.isNaN(atMs) || atMs <= 0 ? null : atMs;
  });

/**
 * A value, who gave it and how long that took. `leftOut`: why something of it is missing, for it made no sense; null:
 * nothing is.
 */
export type Heard<T> = { value: T; origin: string; ms: number; leftOut?: Failure | null | undefined };
export type ReadResult<T> = Promise<Result<Heard<T>, Failure>>;

type Parsed<T> = Result<SoundParts<T>, Failure>;

/** The place for the last answer to a question, and what that was parsed as. */
type Kept<T> = { last: { body: Buffer; parsed: Parsed<T> } | null };

export type LastAnswers<T> = (client: object, origin: string) => Kept<T>;

/**
 * Keeps the last answer to one frequent question, so that the same bytes are not parsed again. `about`: with `server` one answer is kept
 * for each server, with `cluster` one for all.
 */
export function keepLastAnswers<T>(about: 'server' | 'cluster'): LastAnswers<T> {
  const known = new WeakMap<object, Map<string, Kept<T>>>();
  return (client, origin) => {
    const key = about === 'server' ? origin : '';
    const ofClient = known.get(client) ?? new Map<string, Kept<T>>();
    const kept = ofClient.get(key) ?? { last: null };
    known.set(client, ofClient.set(key, kept));
    return kept;
  };
}

/** A short body is part of a block that many buffers share, and would keep all of that. */
function copyToKeep(body: Buffer): Buffer {
  const own = Buffer.allocUnsafeSlow(body.length);
  body.copy(own);
  return own;
}

/** `GET origin + path`, its `metadata` parsed by `schema`. */
export async function read<T>(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  path: string,
  schema: z.core.$ZodType<T>,
  options: GetOptions,
  lastAnswers?: LastAnswers<T>,
): ReadResult<T> {
  const kept = lastAnswers?.(client, origin);
  const last = kept?.last;
  const answer = await client.get(origin, path, { ...options, likely: last?.body });
  if (!answer.ok) return answer;
  const { body, status, ms } = answer.value;
  const parsed =
    last?.body.equals(body) === true
      ? last.parsed
      : parseEnvelopeParts(body.toString('utf8'), status, schema, `GET ${path}`);
  if (kept !== undefined && parsed !== last?.parsed) kept.last = { body: copyToKeep(body), parsed };
  if (!parsed.ok) return parsed;
  const { value, leftOut: why } = parsed.value;
  const leftOut: Failure | null = why === null ? null : { kind: 'garbage', message: `GET ${path}: ${why}` };
  return ok({ value, origin, ms, leftOut });
}
