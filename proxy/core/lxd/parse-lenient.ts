/** Lenient parsing: drops the invalid parts of a response instead of rejecting all of it. */

import { z } from 'zod';
import { type Result, err, ok } from '../util/result.ts';

/** `leftOut` describes the first invalid part, or is null if the whole value was valid. */
export type LenientResult<T> = { value: T; leftOut: string | null };

type Path = readonly string[];

/**
 * Parses with `schema`. On failure, removes the invalid value, then any parent that requires it, and so on.
 * Returns an error only if the root becomes invalid.
 */
export function parseLenient<T>(
  schema: z.core.$ZodType<T>,
  input: unknown,
): Result<LenientResult<T>, string> {
  let value = input;
  let leftOut: string | null = null;
  // The loop terminates because each pass removes at least one part.
  for (;;) {
    const parsed = z.safeParse(schema, value);
    if (parsed.success) return ok({ value: parsed.data, leftOut });
    const { issues } = parsed.error;
    leftOut ??= formatIssue(issues[0]);
    const faulty = issues.map(({ path }) => existingPrefix(value, path.map(String)));
    if (faulty.some((path) => path.length === 0)) return err(leftOut);
    value = without(value, faulty);
  }
}

const formatIssue = (issue: z.core.$ZodIssue | undefined): string =>
  `metadata.${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'not as expected'}`;

const entriesOf = (value: unknown): [string, unknown][] =>
  typeof value === 'object' && value !== null ? Object.entries(value) : [];

/** Returns the longest prefix of `path` that exists in `value`. */
function existingPrefix(value: unknown, path: Path): Path {
  let part = value;
  for (const [depth, key] of path.entries()) {
    const entry = entriesOf(part).find(([name]) => name === key);
    if (entry === undefined) return path.slice(0, depth);
    [, part] = entry;
  }
  return path;
}

/** Returns a copy of `value` without the entries at these paths. */
function without(value: unknown, paths: readonly Path[]): unknown {
  const byKey = Map.groupBy(paths, ([key]) => key);
  const rest = entriesOf(value).flatMap(([key, part]): [string, unknown][] => {
    const below = byKey.get(key)?.map((path) => path.slice(1));
    if (below === undefined) return [[key, part]];
    return below.some((path) => path.length === 0) ? [] : [[key, without(part, below)]];
  });
  return Array.isArray(value) ? rest.map(([, part]) => part) : Object.fromEntries(rest);
}
