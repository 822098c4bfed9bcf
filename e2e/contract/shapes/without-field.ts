/** Returns a copy without the field at `path`. Arrays along the path are mapped. */
export function withoutField(value: unknown, path: readonly string[]): unknown {
  if (Array.isArray(value)) return value.map((item: unknown) => withoutField(item, path));
  if (typeof value !== 'object' || value === null) return value;
  const [key, ...rest] = path;
  const fields: [string, unknown][] = Object.entries(value);
  return Object.fromEntries(
    fields.flatMap(([name, inner]) => {
      if (name !== key) return [[name, inner]];
      return rest.length === 0 ? [] : [[name, withoutField(inner, rest)]];
    }),
  );
}
