/** Configuration as editable `key=value` lines. */

/** Null removes a key. */
export type ConfigPatch = Record<string, string | null>;

/** Omits multi-line values, which an edit therefore leaves unchanged. */
export const formatConfig = (config: Readonly<Record<string, string>>): string =>
  Object.entries(config)
    .filter(([, value]) => !/[\r\n]/.test(value))
    .map(([key, value]) => `${key}=${value}`)
    .toSorted()
    .join('\n');

const parseConfig = (text: string): Map<string, string> =>
  new Map(
    text
      .split('\n')
      .filter((line) => line.trim() !== '')
      .map((line): [string, string] => {
        const [key = '', ...value] = line.split('=');
        return [key.trim(), value.join('=')];
      }),
  );

export function diffConfig(beforeText: string, afterText: string): ConfigPatch {
  const [before, after] = [parseConfig(beforeText), parseConfig(afterText)];
  const changed = [...after].filter(([key, value]) => before.get(key) !== value);
  const removed = [...before.keys()]
    .filter((key) => !after.has(key))
    .map((key): [string, null] => [key, null]);
  return Object.fromEntries([...changed, ...removed]);
}

export function patchConfig(text: string, patch: ConfigPatch): string {
  const config = parseConfig(text);
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) config.delete(key);
    else config.set(key, value);
  }
  return formatConfig(Object.fromEntries(config));
}
