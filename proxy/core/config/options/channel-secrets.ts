/** Reads the URLs and credentials of alert channels. Errors never include a value, because it can be a secret. */

import type { z } from 'zod';
import { type Files, readSecretFile } from '../files.ts';
import type { Section } from '../section.ts';
import { type Parsed, invalid } from '../values.ts';
import { scalarOf } from './option.ts';

/** A URL, a Telegram or ntfy token, or a PagerDuty key. */
const LIKE_SECRET = /:\/\/|^\d+:[\w-]+$|^tk_\w{29}$|^[\da-z]{32}$/i;

/** Whether the option is set, directly or as a file. */
export const hasSecret = <Options extends z.ZodObject>(
  section: Section<Options>,
  key: keyof Options['shape'] & string,
): boolean => section.has(key) || section.has(`${key}File`);

/**
 * Reads the option `key`, or the file that `${key}File` names. Returns undefined if the value is unset or
 * invalid, and reports the latter.
 */
export function readSecret<Options extends z.ZodObject, T>(
  section: Section<Options>,
  key: keyof Options['shape'] & string,
  parse: (text: string) => Parsed<T>,
  files: Files,
): T | undefined {
  const fileKey = `${key}File`;
  const file = section.path(fileKey);
  if (file === undefined) return section.get(key, scalarOf(parse));
  const reject = (what: string, remedy: string): undefined => {
    section.problem(what, remedy, fileKey);
    return undefined;
  };
  if (section.has(key)) return reject(`cannot be combined with ${key}`, 'remove one of them');
  if (LIKE_SECRET.test(file.path))
    return reject('contains a value instead of a path', `use the path of a file, or rename it to ${key}`);
  const text = readSecretFile(file, key === 'password' ? key : 'secret', files, section.findings)?.trim();
  if (text === undefined) return undefined;
  const remedy = `put only the value of ${key} in the file, as UTF-8 text`;
  if (text === '') return reject('the file is empty', remedy);
  if (/[\r\n]/.test(text)) return reject('the file has more than one line', remedy);
  if (/\p{Cc}/u.test(text)) return reject('the file contains unreadable characters', remedy);
  const parsed = parse(text);
  return parsed.ok ? parsed.value : reject(`the content ${parsed.what}`, parsed.remedy);
}

/** Parses a URL. Special characters in its password do not need to be percent-encoded. */
export const parseUrl =
  (protocols: readonly string[]) =>
  (text: string): Parsed<URL> => {
    if (!protocols.some((protocol) => text.toLowerCase().startsWith(protocol)))
      return invalid('is not a supported URL', `start it with ${protocols.join('// or ')}//`);
    const plain = URL.parse(text);
    const url = plain === null || hasSplitPassword(plain) ? URL.parse(encodeLogin(text)) : plain;
    // An SMTP URL can name its server in the query.
    if (url !== null && url.host + url.search !== '') return { ok: true, value: url };
    return invalid('has an invalid host or port', `use ${protocols[0]}//HOST:PORT`);
  };

/** Whether a `/`, `?` or `#` in the password of an SMTP URL was read as the end of the host. */
const hasSplitPassword = ({ protocol, pathname, search, hash }: URL): boolean =>
  protocol.startsWith('smtp') && (`${pathname}${hash}`.includes('@') || /^[^=]*@/.test(search));

const encodeLogin = (text: string): string =>
  text.replace(/(?<=:\/\/).*(?=@)/, (login) => login.replaceAll(/[/?#@\\]/g, encodeURIComponent));

/** Returns the user and password in a URL, or null if it has neither. */
export function loginOf({ username, password }: URL): { user: string; password: string } | null {
  return username + password === '' ? null : { user: decode(username), password: decode(password) };
}

/** A `%` that does not start a valid escape is literal. */
const decode = (text: string): string =>
  text.replaceAll(/(?:%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return escapes;
    }
  });

export function withoutLogin(url: URL): string {
  const copy = new URL(url);
  copy.username = '';
  copy.password = '';
  return copy.href;
}
