/** Interprets `user.rollcall.ignore`, which turns off quiet failures for one instance. */

import type { Instance } from '#core/wire/instance.ts';
import { ReasonCode } from '#core/wire/verdict.ts';
import type { QuietCode } from '../problems/sensor-reading.ts';
import { suggest } from '../text/suggest.ts';

export const IGNORE_KEY = 'user.rollcall.ignore';

/** The quiet failures whose subject can be an instance, and its lines in the digest. */
const INSTANCE_CODES: readonly string[] = [
  'instance-memory-full',
  'instance-disk-full',
  'oom-kills',
  'snapshot-overdue',
  'operation-stuck',
  'instance-paused',
  'at-limit',
] satisfies (QuietCode | 'at-limit')[];

/** About twice the length of a list of all codes. */
const MAX_LENGTH = 200;

/** The ellipsis makes the last entry invalid, so a value that was cut always gets a warning. */
export const boundIgnore = (value: string): string =>
  (value.length > MAX_LENGTH ? `${value.slice(0, MAX_LENGTH - 1)}…` : value).toWellFormed();

export const isIgnorable = (code: string): boolean => INSTANCE_CODES.includes(code);

/** Letter case does not matter, as in the cluster's `ignore` option. */
const entriesOf = (value: string): string[] =>
  [...new Set(value.split(',').map((entry) => entry.trim().toLowerCase()))].filter(Boolean);

export const ignoredCodes = (value: string): string[] => entriesOf(value).filter(isIgnorable);

export const ignores = (instance: Pick<Instance, 'ignore'> | undefined, code: string): boolean =>
  instance?.ignore !== undefined && ignoredCodes(instance.ignore).includes(code);

/** Explains the entries that have no effect. Returns null if there are none. */
export function ignoreWarning(value: string): string | null {
  const invalid = entriesOf(value).filter((entry) => !isIgnorable(entry));
  const [first] = invalid;
  if (first === undefined) return null;
  const choices = `Use ${INSTANCE_CODES.slice(0, -1).join(', ')} or ${INSTANCE_CODES.at(-1)}, separated by commas.`;
  if (invalid.length > 1)
    return `${invalid.map((entry) => `"${entry}"`).join(', ')} are not codes that an instance can ignore. ${choices}`;
  if (ReasonCode.safeParse(first).success) return `"${first}" cannot be ignored for one instance. ${choices}`;
  const meant = suggest(first, INSTANCE_CODES);
  return `"${first}" is not a known code. ${meant === undefined ? choices : `Did you mean ${meant}?`}`;
}
