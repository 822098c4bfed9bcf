/** Expands `${NAME}` in the values of the configuration file. `$${NAME}` stands for the text `${NAME}`. */

import type { Environment } from './environment.ts';
import type { SettingPath } from './section.ts';

const REFERENCE = /\$(\$?)\{([A-Za-z_]\w*)\}/g;

export type VariableUse = { path: SettingPath; name: string; value: string | undefined };

/** Copies YAML data with other strings as its values. Keys stay as they are. */
function mapStrings(
  data: unknown,
  change: (text: string, path: SettingPath) => string,
  path: SettingPath = [],
): unknown {
  if (typeof data === 'string') return change(data, path);
  if (Array.isArray(data)) return data.map((item, index) => mapStrings(item, change, [...path, index]));
  if (typeof data !== 'object' || data === null) return data;
  return Object.fromEntries(
    Object.entries(data).map(([key, value]) => [key, mapStrings(value, change, [...path, key])]),
  );
}

/** Takes parsed data, so that a variable cannot add YAML. An unset variable stays as text. */
export function expandVariables(data: unknown, env: Environment): { data: unknown; uses: VariableUse[] } {
  const uses: VariableUse[] = [];
  const expanded = mapStrings(data, (text, path) =>
    text.replaceAll(REFERENCE, (reference, escape: string, name: string) => {
      if (escape !== '') return reference.slice(1);
      const value = Object.hasOwn(env, name) ? env[name] : undefined;
      uses.push({ path, name, value });
      return value ?? reference;
    }),
  );
  return { data: expanded, uses };
}

/**
 * Returns what to write in place of `old` so that it expands to `value`. Strings that `old` already yields keep
 * their variables. Others are escaped: a name from a browser or a server must not read the environment.
 */
export function unexpand(value: unknown, old: unknown, env: Environment): unknown {
  const written = new Map<unknown, string>();
  mapStrings(old, (text) => {
    written.set(expandVariables(text, env).data, text);
    return text;
  });
  return mapStrings(
    value,
    (text) => written.get(text) ?? text.replaceAll(/\$\{[A-Za-z_]\w*\}/g, (reference) => `$${reference}`),
  );
}

export const variableNamesIn = (text: string): string[] => [
  ...new Set(expandVariables(text, {}).uses.map(({ name }) => name)),
];
