/** Parsers for the host names, the public URL and the trusted proxy ranges. */

import { isIP, isIPv6 } from 'node:net';
import { quote } from './problems.ts';
import { type Parsed, invalid } from './values.ts';

const LABEL = /^[a-z0-9_](?:[a-z0-9_-]{0,61}[a-z0-9_])?$/;

/**
 * Parses a host name for Rollcall and lowercases it. Scheme and port are not allowed, because hosts are
 * matched by name only.
 */
export function parseHostName(text: string): Parsed<string> {
  const name = text.trim().toLowerCase().replace(/\.$/, '');
  return name.length <= 253 && name.split('.').every((label) => LABEL.test(label))
    ? { ok: true, value: name }
    : invalid(
        `${quote(text)} is not a host name`,
        'use only the name, such as rollcall.example.org; IP addresses and localhost do not need to be listed',
      );
}

/** Returns the host name in an array, or an empty array for an IP address. */
export function hostNameOf(host: string): string[] {
  const name = isIP(host) === 0 ? parseHostName(host) : null;
  return name?.ok === true ? [name.value] : [];
}

/**
 * Allow only safe characters in the base path, because it is inserted unescaped into pages, headers and
 * cookies.
 */
const PLAIN_PATH = /^(?:\/[\w.~-]+)*$/;

/** Parses an origin with an optional base path. */
export function parsePublicUrl(text: string): Parsed<string> {
  const reject = (what: string) =>
    invalid(
      `${quote(text)} ${what}`,
      'use a URL such as https://rollcall.example.org or https://example.org/rollcall',
    );
  const url = /^https?:\/\//i.test(text) ? URL.parse(text) : null;
  if (url === null) return reject('is not an http or https URL');
  if (url.username !== '' || url.password !== '') return reject('contains a user name or password');
  if (/[?#]/.test(text)) return reject('contains a query or fragment');
  const path = url.pathname.replace(/\/$/, '');
  if (!PLAIN_PATH.test(path)) return reject('has path characters other than letters, digits, - . _ and ~');
  return { ok: true, value: url.origin + path };
}

/** Parses the IP address or CIDR range of a trusted proxy. Rejects /0, which would trust every client. */
export function parseCidr(text: string): Parsed<string> {
  const [, address = '', prefix] = /^([^/]*)(?:\/(\d{1,3}))?$/.exec(text) ?? [];
  const maxPrefix = isIPv6(address) ? 128 : 32;
  const isNet = isIP(address) !== 0 && !address.includes('%') && Number(prefix ?? maxPrefix) <= maxPrefix;
  if (!isNet) {
    const remedy = 'use an IP address or CIDR range, such as 127.0.0.1 or 10.0.0.0/8';
    return invalid(`${quote(text)} is not an IP address or CIDR range`, remedy);
  }
  return Number(prefix ?? maxPrefix) === 0
    ? invalid(
        `${quote(text)} matches every address, so anyone could claim any name`,
        'list only the reverse proxies',
      )
    : { ok: true, value: text };
}
