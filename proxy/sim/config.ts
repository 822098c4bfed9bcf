/** Applies `changes` as a PATCH does: an empty value removes its key. */
export function mergeConfig(
  config: Readonly<Record<string, string>>,
  changes: Readonly<Record<string, string>>,
): Record<string, string> {
  return Object.fromEntries(Object.entries({ ...config, ...changes }).filter(([, value]) => value !== ''));
}
