/** Truncates text and sanitizes API paths in forwarded operations and events. */

/** LXD's messages are short, but an error can contain a program's entire output. */
const MAX_TEXT = 1000;
/** LXD limits most names to 63 characters, and file names to 255. */
export const MAX_NAME = 255;

/** Truncates text to `max` characters, including an ellipsis. */
export const clip = (text: string, max = MAX_TEXT): string =>
  text.length <= max ? text : `${text.slice(0, max - 1).toWellFormed()}…`;

const MAX_PATH = 1024;
// oxlint-disable-next-line no-control-regex -- control characters are rejected on purpose
const API_PATH = /^\/1\.0(?:\/[^?#\\\u0000-\u0020\u007f]*)?$/;
/**
 * Parameters that identify a resource. Others may be credentials, such as `secret` in an image export URL.
 */
const IDENTIFYING_PARAMS = ['project', 'target'];

/** Removes all but the identifying parameters from a path under `/1.0`. Returns null for any other path. */
export function toApiPath(raw: string): string | null {
  if (raw.length > MAX_PATH) return null;
  const mark = raw.indexOf('?');
  const path = mark < 0 ? raw : raw.slice(0, mark);
  if (!API_PATH.test(path)) return null;
  if (mark < 0) return path;
  const given = new URLSearchParams(raw.slice(mark + 1));
  const allowed = new URLSearchParams();
  for (const key of IDENTIFYING_PARAMS) {
    const value = given.get(key);
    if (value !== null && value.length <= MAX_NAME) allowed.set(key, value);
  }
  const whole = `${path}?${allowed.toString()}`;
  return allowed.size === 0 || whole.length > MAX_PATH ? path : whole;
}
