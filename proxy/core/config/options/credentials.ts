/** The URL, credentials and CA of an alert channel or maintenance check. */

import { z } from 'zod';
import { parsePemCertificate } from '../certificates.ts';
import { type Files, readPemFile } from '../files.ts';
import type { Section } from '../section.ts';
import { type Parsed, invalid, parseString } from '../values.ts';
import { hasSecret, loginOf, readSecret } from './channel-secrets.ts';
import { optionalScalar } from './option.ts';

export const TargetOptions = z.strictObject({
  url: optionalScalar.describe('HTTP or HTTPS URL, or the SMTP URL of an email channel.'),
  urlFile: optionalScalar.describe('File that contains the URL.'),
  user: optionalScalar.describe('User for SMTP or HTTP basic authentication.'),
  userFile: optionalScalar.describe('File that contains the user.'),
  password: optionalScalar.describe('Password for SMTP or HTTP basic authentication.'),
  passwordFile: optionalScalar.describe('File that contains the password.'),
  token: optionalScalar.describe('Bearer token, PagerDuty integration key or Telegram bot token.'),
  tokenFile: optionalScalar.describe('File that contains the token.'),
  ca: optionalScalar.describe('PEM file with the CA certificates to trust instead of the default ones.'),
});
type TargetSection = Section<typeof TargetOptions>;

/** The user can be in the URL while the password is in a file. */
export function readLogin(section: TargetSection, url: URL | null, files: Files): ReturnType<typeof loginOf> {
  const user = readSecret(section, 'user', parseString, files);
  const password = readSecret(section, 'password', parseString, files);
  const inUrl = url === null ? null : loginOf(url);
  if (!hasSecret(section, 'user') && !hasSecret(section, 'password')) return inUrl;
  for (const key of ['user', 'password'] as const) {
    const isInUrl = (inUrl?.[key] ?? '') !== '';
    if (isInUrl && hasSecret(section, key))
      section.problem('is also set in the URL', 'remove one of them', key);
    if (!isInUrl && !hasSecret(section, key))
      section.problem(
        'is missing',
        `set ${key} or ${key}File, because a login needs a user and a password`,
        key,
      );
  }
  return { user: user ?? inUrl?.user ?? '', password: password ?? inUrl?.password ?? '' };
}

export function readCa(section: TargetSection, files: Files): string | null {
  const path = section.path('ca');
  if (path === undefined) return null;
  const pem = readPemFile(path, files, section.findings);
  return pem !== null && parsePemCertificate(pem, path.spot, section.findings) !== null ? pem : null;
}

export const parseToken = (text: string): Parsed<string> =>
  /^[!#-&(-~]+$/.test(text)
    ? { ok: true, value: text }
    : invalid('contains spaces, quotes or non-ASCII characters', 'use only the token, without "Bearer"');
