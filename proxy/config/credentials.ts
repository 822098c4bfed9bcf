/** Reads the credentials and CA of an alert channel or maintenance check. */
import { parsePemCertificate } from './certificates.ts';
import { hasSecret, loginOf } from './channel-secrets.ts';
import type { AlertChannel } from './config.ts';
import type { HttpTargetSettings } from './file-schema.ts';
import { type Files, readPemFile } from './files.ts';
import type { Section } from './section.ts';
import { type Parsed, invalid } from './values.ts';

type TargetSection = Pick<Section<HttpTargetSettings>, 'has' | 'path' | 'problem' | 'findings'>;

/** The user can be in the URL while the password is in a file. */
export function readLogin(
  section: TargetSection,
  url: URL | null,
  user: string | undefined,
  password: string | undefined,
): AlertChannel['login'] {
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
