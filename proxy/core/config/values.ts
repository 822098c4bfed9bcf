import { createHash } from 'node:crypto';
import { isIP, isIPv6 } from 'node:net';
import { suggest } from '../domain/text/suggest.ts';
import { DAY_MS } from '../domain/time.ts';
import { quote } from './problems.ts';

/** A parsed value, or an error message with a suggested fix. */
export type Parsed<T> = { ok: true; value: T } | { ok: false; what: string; remedy: string };

export type Parser<T> = (text: string) => Parsed<T>;

export const invalid = (what: string, remedy: string): Parsed<never> => ({ ok: false, what, remedy });

export const parseString = (text: string): Parsed<string> => ({ ok: true, value: text });

const either = new Intl.ListFormat('en', { type: 'disjunction' });

/**
 * Creates a parser that accepts only the given names, which users have chosen. `what` describes an invalid one,
 * such as `not a configured cluster`.
 */
export const exactlyOneOf =
  <T extends string>(known: readonly T[], what: string) =>
  (text: string): Parsed<T> => {
    const found = known.find((each) => each === text);
    if (found !== undefined) return { ok: true, value: found };
    return invalid(`${quote(text)} is ${what}`, `use ${suggest(text, known) ?? either.format(known)}`);
  };

/** Like `exactlyOneOf`, for fixed values, which are accepted in any letter case. */
export const oneOf =
  <T extends string>(known: readonly T[], what: string) =>
  (text: string): Parsed<T> =>
    exactlyOneOf(known, what)(known.find((each) => each.toLowerCase() === text.toLowerCase()) ?? text);

const MS_PER_UNIT = new Map([
  ['d', DAY_MS],
  ['h', 3_600_000],
  ['m', 60_000],
  ['min', 60_000],
  ['s', 1_000],
  ['sec', 1_000],
  ['ms', 1],
]);
const PART = /(\d+(?:\.\d+)?)\s*(ms|min|sec|[smhd])/;
export const DURATION = new RegExp(String.raw`^${PART.source}(?:\s*${PART.source})*$`);

/**
 * Parses a duration to milliseconds and checks its range. Accepts `500ms`, `1.5m` and `400d`, and the Go and
 * systemd forms `1m30s` and `1min 30s`.
 */
export function parseDuration(text: string, minMs: number, maxMs: number): Parsed<number> {
  if (!DURATION.test(text.trim())) {
    const remedy = `use a number with a unit (ms, s, m, h or d), such as ${formatDuration(minMs)}`;
    return invalid(`${quote(text)} is not a duration`, remedy);
  }
  const value = [...text.matchAll(new RegExp(PART, 'g'))].reduce(
    (ms, [, number, unit = '']) => ms + Math.round(Number(number) * (MS_PER_UNIT.get(unit) ?? 0)),
    0,
  );
  if (value < minMs || value > maxMs) {
    const remedy = `use a value from ${formatDuration(minMs)} to ${formatDuration(maxMs)}`;
    return invalid(`${quote(text)} is out of range`, remedy);
  }
  return { ok: true, value };
}

/** Formats a duration in the largest unit that divides it evenly: 500 → `500ms`, 300000 → `5m`. */
export function formatDuration(ms: number): string {
  return inLargestUnit(ms, MS_PER_UNIT);
}

/** The decimal and binary size units that LXD accepts, largest first. */
const BYTES_PER_UNIT = new Map([
  ['TiB', 2 ** 40],
  ['TB', 10 ** 12],
  ['GiB', 2 ** 30],
  ['GB', 10 ** 9],
  ['MiB', 2 ** 20],
  ['MB', 10 ** 6],
  ['KiB', 2 ** 10],
  ['kB', 10 ** 3],
  ['B', 1],
]);

export const SIZE = /^(\d+(?:\.\d+)?)\s*([kmgtKMGT]?[iI]?[bB])$/;

/** Parses a size such as `4GB`, `1.5GiB` or `500 MB` to bytes and checks its range. */
export function parseSize(text: string, minBytes: number, maxBytes: number): Parsed<number> {
  const match = SIZE.exec(text.trim());
  const unit = match?.[2]?.toLowerCase();
  const bytesPerUnit = [...BYTES_PER_UNIT].find(([name]) => name.toLowerCase() === unit)?.[1];
  if (match === null || bytesPerUnit === undefined) {
    const remedy = 'use a number with a unit (MB, GB, TB, MiB, GiB or TiB), such as 4GB';
    return invalid(`${quote(text)} is not a size`, remedy);
  }
  const value = Math.round(Number(match[1]) * bytesPerUnit);
  if (value < minBytes || value > maxBytes) {
    const remedy = `use a value from ${formatSize(minBytes)} to ${formatSize(maxBytes)}`;
    return invalid(`${quote(text)} is out of range`, remedy);
  }
  return { ok: true, value };
}

/** Formats a size in the largest unit that divides it evenly: 4294967296 → `4GiB`. */
export function formatSize(bytes: number): string {
  return inLargestUnit(bytes, BYTES_PER_UNIT);
}

const DISPLAY_UNITS = [
  [10 ** 12, 'TB'],
  [10 ** 9, 'GB'],
  [10 ** 6, 'MB'],
  [10 ** 3, 'kB'],
] as const;

/** Rounds to three significant digits: 1234567 → `1.23 MB`. */
export function formatBytes(bytes: number): string {
  const [each, unit] = DISPLAY_UNITS.find(([size]) => bytes >= size) ?? [1, 'B'];
  if (each === 1) return `${Math.round(bytes)} B`;
  const value = bytes / each;
  return `${value.toFixed(value < 10 ? 2 : value < 100 ? 1 : 0)} ${unit}`;
}

/** `units` must be in descending order and end with a factor of 1. */
function inLargestUnit(value: number, units: ReadonlyMap<string, number>): string {
  const [name, each] = [...units].find(([, size]) => value % size === 0) ?? ['', 1];
  return `${value / each}${name}`;
}

export function parseBoolean(text: string): Parsed<boolean> {
  const word = text.toLowerCase();
  if (word === 'true' || word === 'false') return { ok: true, value: word === 'true' };
  return invalid(`${quote(text)} is neither true nor false`, 'use true or false');
}

/** Port 0 selects any free port. An IPv6 host has no brackets. */
export type ListenAddress = { host: string; port: number };

export const LOOPBACK = '127.0.0.1';
export const LISTEN_ADDRESS = /^(?:\[([^\]]*)\]|([^:[\]/\s]*)):(\d{1,6})$/;

/** Parses `host:port`, `[::1]:port`, `:port` (loopback) or `*:port` (all interfaces, as printed by `ss`). */
export function parseListen(text: string): Parsed<ListenAddress> {
  const match = LISTEN_ADDRESS.exec(text.trim());
  const bracketed = match?.[1];
  if (match === null || (bracketed !== undefined && !isIPv6(bracketed))) {
    const remedy = 'use host:port, such as 127.0.0.1:8484 or [::1]:8484';
    return invalid(`${quote(text)} is not a listen address`, remedy);
  }
  const port = Number(match[3]);
  if (port > 65_535) {
    return invalid(`port ${port} is out of range`, 'choose a port from 0 to 65535');
  }
  const host = bracketed ?? match[2] ?? '';
  return { ok: true, value: { host: host === '' ? LOOPBACK : host === '*' ? '0.0.0.0' : host, port } };
}

export function formatListen({ host, port }: ListenAddress): string {
  return `${isIPv6(host) ? `[${host}]` : host}:${port}`;
}

/** Host names other than `localhost` never count as loopback, because their DNS records can change. */
export function isLoopback(host: string): boolean {
  if (isIP(host) === 4) return host.startsWith('127.');
  if (isIP(host) === 6) return new URL(`https://[${host}]`).hostname === '[::1]';
  return host.toLowerCase() === 'localhost';
}

const DEFAULT_LXD_PORT = 8443;

/** LXD prints its listen addresses without a scheme: `10.0.0.1:8443`, `[fd42::1]:8443`. */
const BARE_ADDRESS = /^(?:[\w.-]+|\[[0-9a-f:.]+\]):\d+$/i;

/** Normalizes a server address to `https://host:port`. The default port is 8443. */
export function parseEndpoint(text: string): Parsed<string> {
  const remedy = 'use https://HOST:PORT, such as https://10.0.0.1:8443';
  const input = text.trim();
  const trimmed = BARE_ADDRESS.test(input) ? `https://${input}` : input;
  const url = /^https?:\/\//i.test(trimmed) ? URL.parse(trimmed) : null;
  if (url?.protocol !== 'https:') return invalid(`${quote(text)} is not an https URL`, remedy);
  if (url.username !== '' || url.password !== '') {
    const what = `${quote(text)} contains a user name or password`;
    return invalid(what, 'remove it: the client certificate identifies Rollcall');
  }
  const extra = url.pathname !== '/' ? 'path' : /[?#]/.test(trimmed) ? 'query or fragment' : null;
  if (extra !== null) return invalid(`${quote(text)} contains a ${extra}`, remedy);
  // `URL` drops the default port 443, so check the original text for it.
  const port = url.port !== '' ? url.port : /:0*443\/?$/.test(trimmed) ? '443' : DEFAULT_LXD_PORT;
  return { ok: true, value: `https://${url.hostname}:${port}` };
}

/**
 * Prefixes that tools print before the digits: `sha256 Fingerprint=`, `SHA2-256(stdin)= `,
 * `certificate_fingerprint: `, `SHA-256: `.
 */
const FINGERPRINT_LABEL = /^.*(?:sha(?:2-|-)?256|fingerprint)(?:\([^)]*\))?[^0-9a-f]*/i;
/** `sha256sum` prints the file name after the digits. */
const FINGERPRINT_OF = /^([0-9a-f]{64})\s.*$/i;

/** Normalizes a SHA-256 fingerprint to 64 lowercase hex digits. Accepts colons, spaces and uppercase. */
export function parseFingerprint(text: string): Parsed<string> {
  const digits = text
    .trim()
    // Remove the invisible text direction mark that Windows adds to a copied fingerprint.
    .replaceAll(/\p{Cf}/gu, '')
    .replace(FINGERPRINT_LABEL, '')
    .replace(FINGERPRINT_OF, '$1')
    .replaceAll(/[\s:"'-]/g, '')
    .toLowerCase();
  if (/^[0-9a-f]{64}$/.test(digits)) return { ok: true, value: digits };
  const what = `is not a SHA-256 fingerprint (64 hexadecimal digits; this has ${digits.length} characters)`;
  return invalid(what, 'copy it from `lxc info` (certificate_fingerprint), or set serverCert instead');
}

const MAX_NAME_LENGTH = 63;
const ASCII = /^[ -~]*$/;
/** Compiling this takes as long as starting Node, so it is no literal. */
const EMOJI = String.raw`\p{RGI_Emoji}`;

/** Creates a parser for display names, such as "Büro Köln". `what` names the field in error messages. */
const parseName =
  (what: string) =>
  (text: string): Parsed<string> => {
    // An emoji can consist of many code points, some of them invisible.
    const plain = ASCII.test(text) ? text : text.replaceAll(new RegExp(EMOJI, 'gv'), 'x');
    if (/[\p{C}\p{Zl}\p{Zp}]/u.test(plain))
      return invalid(`${quote(text)} is not valid as ${what}`, 'remove its control and invisible characters');
    if (/[\p{L}\p{N}]/u.test(plain) && Array.from(plain).length <= MAX_NAME_LENGTH)
      return { ok: true, value: text };
    const remedy = `use 1 to ${MAX_NAME_LENGTH} characters, including at least one letter, digit or emoji`;
    return invalid(`${quote(text)} is not valid as ${what}`, remedy);
  };

export const parseClusterName = parseName('a cluster name');
/** Parses a label's value, such as `vienna` in `site: vienna`. */
export const parseLabel = parseName('a label');

const ID = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/;

/** Creates a parser for URL-safe identifiers. `what` names the field in error messages. */
const parseId =
  (what: string) =>
  (text: string): Parsed<string> => {
    if (ID.test(text)) return { ok: true, value: text };
    const remedy =
      'use 1 to 63 letters (a to z), digits, dots, hyphens and underscores, starting with a letter or digit';
    return invalid(`${quote(text)} is not valid as ${what}`, remedy);
  };

export const parseClusterId = parseId('a cluster id');
/** Parses a label's name, such as `site` in `site: vienna`. */
export const parseLabelName = parseId('a label name');

/**
 * Returns the default cluster ID: the name if it is URL-safe, otherwise a slug of it, or a hash if the slug
 * is empty.
 */
export function idFromName(name: string): string {
  if (ID.test(name)) return name;
  const plain = name
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .toLowerCase()
    .replaceAll('ß', 'ss')
    .replaceAll(/[^a-z0-9._-]+/g, '-')
    .replaceAll(/^[^a-z0-9]+|[^a-z0-9]+$/g, '')
    .slice(0, MAX_NAME_LENGTH);
  return plain === '' ? `cluster-${createHash('sha256').update(name).digest('hex').slice(0, 8)}` : plain;
}
