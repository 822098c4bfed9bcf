const PLACEHOLDER = /^(?::(\w+)\??|\{(\w+)\})$/;

/** Fills the placeholders of a page's or an OpenAPI path, or says which one has no value in `names`. */
export function fillPath(
  pattern: string,
  names: Readonly<Record<string, string>>,
): { path: string } | { reason: string } {
  const filled: string[] = [];
  for (const segment of pattern.split('/')) {
    const match = PLACEHOLDER.exec(segment);
    const name = match?.[1] ?? match?.[2];
    const value = name === undefined ? segment : (names[`${filled.at(-1)}/${name}`] ?? names[name]);
    if (value === undefined) return { reason: `the site has no value for ${filled.at(-1)}/${segment}` };
    filled.push(value);
  }
  return { path: filled.join('/') };
}
