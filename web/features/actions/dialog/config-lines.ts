/** Converts a configuration to and from editable `key=value` lines. */

import { displayValue } from '~domain/members/hidden-value.ts';

/** Changes to a configuration. A null value removes the key. */
export type ConfigPatch = Record<string, string | null>;

/**
 * Formats a configuration as `key=value` lines. Multi-line values are omitted, so an edit leaves them
 * unchanged.
 */
export const formatConfig = (config: Readonly<Record<string, string>>): string =>
  Object.entries(config)
    .filter(([, value]) => !/[\r\n]/.test(value))
    .map(([key, value]) => `${key}=${displayValue(value)}`)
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
