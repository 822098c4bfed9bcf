import * as z from 'zod/mini';

/** A row that this version cannot parse. `name` identifies it within its kind. */
export type UnreadableRow = { kind: string; name: string; problem: string };

/** Compiles a schema on first use. Long reads parse tens of thousands of rows, but most processes never run one. */
export function lazilyCompiled<T>(schema: z.ZodMiniType<T>): z.ZodMiniType<T> {
  return z.lazy(() => z.compile(schema));
}

/** If the row fails to parse, appends it to `unreadable` and returns undefined. */
export function readRow<T>(
  schema: z.ZodMiniType<T>,
  { kind, name, value }: { kind: string; name: string; value: unknown },
  unreadable: UnreadableRow[],
): T | undefined {
  const parsed = z.safeParse(schema, value);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const problem = `${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'invalid'}`;
  unreadable.push({ kind, name, problem });
  return undefined;
}

/** Returns undefined if the text is not valid JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
