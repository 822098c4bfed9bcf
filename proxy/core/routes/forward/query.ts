/** Validates and normalizes the query parameters of forwarded requests. */

import { isName } from '#core/lxd/names.ts';
import { type Result, err, ok } from '#core/util/result.ts';

export type Parameter = 'recursion' | 'filter' | 'all-projects' | 'target' | 'type' | 'project';

/**
 * One `key=value` pair. The key must not be percent-encoded. The value follows RFC 3986, except that `?` is
 * not allowed.
 */
const PLAIN_PAIR = /^[^=%?#]+=(?:[A-Za-z0-9._~!$'()*+,;:@/=-]|%[0-9A-Fa-f]{2})*$/;
const MAX_FILTER = 512;
/** Incus matches a filter as a regular expression, which would reveal a hidden value character by character. */
const CONFIG_FIELD = /\bconfig\./i;

const EVENT_TYPES = ['lifecycle', 'operation'];

/** Normalizes each parameter's value. An empty result means that the parameter is omitted. */
const PARSERS: Record<Parameter, (value: string) => Result<string, string>> = {
  // Treat `recursion=2` as 1, because it only adds instance details, which are not forwarded. The LXD UI uses
  // it to list members.
  recursion: (value) =>
    /^[012]$/.test(value) ? ok(value === '0' ? '' : '1') : err('recursion must be 0, 1 or 2'),
  filter(value) {
    if (value.length > MAX_FILTER) return err(`filter is longer than ${MAX_FILTER} characters`);
    return CONFIG_FIELD.test(value) ? err('filter cannot test config, which has hidden values') : ok(value);
  },
  // As in LXD, any other value means false.
  'all-projects': (value) => ok(/^(?:true|1|yes|on)$/i.test(value) ? 'true' : ''),
  target: (value) => optionalName(value, 'target is not a valid member name'),
  project: (value) => optionalName(value, 'project is not a valid project name'),
  type(value) {
    const types = value === '' ? [] : value.split(',');
    const unknown = types.find((type) => !EVENT_TYPES.includes(type));
    if (unknown !== undefined) return err(`"${unknown.slice(0, 40)}" is not a supported event type`);
    return ok(EVENT_TYPES.filter((type) => types.includes(type)).join());
  },
};

const optionalName = (value: string, error: string): Result<string, string> =>
  value === '' || isName(value) ? ok(value) : err(error);

/** Clients add their project to every request, and LXD ignores it where it does not apply. */
const IGNORED: ReadonlySet<string> = new Set<Parameter>(['project']);

/** Returns the parameters in the order of `allowed`, omitting default values, or a validation error. */
export function parseParameters(
  rawQuery: string,
  allowed: readonly Parameter[],
): Result<Map<Parameter, string>, string> {
  if (rawQuery === '') return ok(new Map());
  if (!rawQuery.split('&').every((pair) => PLAIN_PAIR.test(pair))) return err('malformed query');
  const given = new URLSearchParams(rawQuery);
  const names: readonly string[] = allowed;
  for (const key of new Set(given.keys())) {
    if (!names.includes(key) && !IGNORED.has(key))
      return err(`query parameter "${key.slice(0, 40)}" is not forwarded for this endpoint`);
    if (given.getAll(key).length > 1) return err(`query parameter "${key}" is given more than once`);
  }
  const recognized = new Map<Parameter, string>();
  for (const key of allowed) {
    const value = PARSERS[key](given.get(key) ?? '');
    if (given.has(key) && !value.ok) return value;
    if (value.ok && value.value !== '') recognized.set(key, value.value);
  }
  return ok(recognized);
}

/** Includes the leading `?`. Returns an empty string if there are no parameters. */
export const formatQuery = (parameters: ReadonlyMap<Parameter, string>): string =>
  parameters.size === 0 ? '' : `?${new URLSearchParams([...parameters]).toString()}`;
