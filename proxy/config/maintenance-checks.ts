/** Reads a cluster's `maintenance.checks`. */
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../domain/time.ts';
import { hasSecret, parseUrl, readSecret, withoutLogin } from './channel-secrets.ts';
import type { MaintenanceCheck } from './config.ts';
import { parseToken, readCa, readLogin } from './credentials.ts';
import type { HttpTargetSettings } from './file-schema.ts';
import type { Files } from './files.ts';
import type { Section } from './section.ts';
import { type Parsed, invalid, parseDuration, parseString, rejectDuplicates } from './values.ts';

type CheckSection = Section<
  HttpTargetSettings & {
    name: string;
    timeout?: string | undefined;
    interval?: string | undefined;
    member?: string | undefined;
  }
>;

/** The default of `maintenance.wait`. */
export const DEFAULT_MAINTENANCE_WAIT_MS = 15 * MINUTE_MS;
const DEFAULT_TIMEOUT_MS = 10 * SECOND_MS;

/** Invalid checks are reported and omitted. */
export function readMaintenanceChecks(sections: readonly CheckSection[], files: Files): MaintenanceCheck[] {
  const parseUniqueName = rejectDuplicates(
    parseName,
    'is already used by another check',
    'give each check a unique name',
  );
  return sections.flatMap((check) => {
    const secret = <T>(key: 'url' | 'user' | 'password' | 'token', parse: (text: string) => Parsed<T>) =>
      readSecret(check, [key, `${key}File`], parse, files);
    const name = check.read('name', parseUniqueName);
    if (!hasSecret(check, 'url')) check.problem('is missing', 'set url or urlFile', 'url');
    const url = secret('url', parseUrl(['https:', 'http:'])) ?? null;
    const login = readLogin(check, url, secret('user', parseString), secret('password', parseString));
    const token = secret('token', parseToken) ?? null;
    if (login !== null && token !== null)
      check.problem('has both a token and a password', 'remove one of them');
    const caPem = readCa(check, files);
    const timeoutMs =
      check.read('timeout', (text) => parseDuration(text, SECOND_MS, MINUTE_MS)) ?? DEFAULT_TIMEOUT_MS;
    const intervalMs = check.read('interval', (text) => parseDuration(text, 10 * SECOND_MS, HOUR_MS));
    const member = check.read('member', parseString);
    if (name === undefined || url === null) return [];
    return {
      name,
      url: withoutLogin(url),
      login,
      token,
      caPem,
      timeoutMs,
      ...(intervalMs !== undefined && { intervalMs }),
      ...(member !== undefined && { member }),
    };
  });
}

/** Every viewer sees the name, so the error does not quote it: it may be a misplaced URL with a secret. */
const parseName = (text: string): Parsed<string> =>
  /^[\p{L}\p{N}][\p{L}\p{M}\p{N} ._()-]{0,63}$/u.test(text)
    ? { ok: true, value: text }
    : invalid(
        'is not a valid check name',
        'use up to 64 letters, digits, spaces, dots, hyphens and underscores, such as ceph',
      );
