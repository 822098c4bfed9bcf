import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { derToPem } from './der.ts';
import { type AccessClass, accessClassOf, currentUser } from './key-access.ts';
import { type ConfigDiagnostics, quote, type ConfigLocation } from './problems.ts';

/** The file system operations that configuration parsing needs. Tests use an in-memory version. */
export type Files = {
  /**
   * Returns text. A DER certificate or key is converted to PEM.
   * @throws An error with a `code`, such as ENOENT, or EFBIG if the file is too large.
   */
  read(path: string): string;
  /** Returns the permission bits, or null on Windows. Throws like `read`. */
  mode(path: string): number | null;
  /** Returns the class of users whose permission bits apply to Rollcall. Throws like `read`. */
  accessClass(path: string): AccessClass;
};

export const systemFiles: Files = {
  read(path) {
    const bytes = readLimited(path);
    return derToPem(bytes) ?? decodeText(bytes);
  },
  mode: (path) => (process.platform === 'win32' ? null : statSync(path).mode),
  accessClass: (path) => accessClassOf(statSync(path), currentUser()),
};

/** Several times the size of a system's CA bundle, which is the largest file that a user has reason to name. */
export const MAX_FILE_BYTES = 2 ** 20;
export const TOO_LARGE = 'it is too large (more than 1 MiB)';
const CHUNK_BYTES = 16_384;

/** Counts while reading, because pipes and devices report no size. */
function readLimited(path: string): Buffer {
  using stack = new DisposableStack();
  const descriptor = stack.adopt(openSync(path, 'r'), closeSync);
  const chunks: Buffer[] = [];
  for (let total = 0; total <= MAX_FILE_BYTES;) {
    const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
    const length = readSync(descriptor, chunk);
    if (length === 0) return Buffer.concat(chunks);
    chunks.push(chunk.subarray(0, length));
    total += length;
  }
  throw Object.assign(new Error(TOO_LARGE), { code: 'EFBIG' });
}

const ENCODING = { what: 'it is not valid UTF-8', remedy: 'save it as UTF-8, not as UTF-16 or ANSI' };
export const NOT_UTF8 = `${ENCODING.what}; ${ENCODING.remedy}`;

/** Strips a byte order mark. Throws an error with a `code` if the bytes are not UTF-8. */
export const decodeText = (bytes: Uint8Array): string =>
  new TextDecoder('utf-8', { fatal: true }).decode(bytes);

/** An error has a `remedy` if the path is not the problem. */
export function readText(
  files: Files,
  path: string,
  displayPath: string,
): { ok: true; text: string } | { ok: false; what: string; missing: boolean; remedy?: string } {
  try {
    return { ok: true, text: files.read(path) };
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : 'unknown error';
    const what = `cannot read ${quote(displayPath)}: ${reasonOf(code, displayPath)}`;
    const isEncoding = code === 'ERR_ENCODING_INVALID_ENCODED_DATA';
    return { ok: false, what, missing: code === 'ENOENT', ...(isEncoding && { remedy: ENCODING.remedy }) };
  }
}

/** Removes the line break and the blank lines after a password. Spaces on its own line can be part of it. */
export function withoutFinalLines(text: string): string {
  const content = text.trimEnd();
  return content + text.slice(content.length).replace(/[\r\n].*/s, '');
}

/** Matches `~` and variables that are still in a path, because it was quoted or read from a file. */
const SHELL_EXPANSION = /^~|\$\{?\w|%\w+%/;

const reasonOf = (code: string, path: string): string =>
  code === 'ENOENT' && SHELL_EXPANSION.test(path)
    ? `no such file, because ${SHELL_EXPANSION.exec(path)?.[0] === '~' ? '~' : 'a variable'} is not expanded here: use the full path`
    : (REASONS[code] ?? code);

const REASONS: Record<string, string> = {
  ENOENT: 'no such file',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EFBIG: TOO_LARGE,
  ERR_ENCODING_INVALID_ENCODED_DATA: ENCODING.what,
  EISDIR: 'it is a directory',
  ENOTDIR: 'a part of the path is not a directory',
  ENAMETOOLONG: 'the path is too long',
  ERR_INVALID_ARG_VALUE: 'not a path',
};

export type ConfiguredPath = {
  path: string;
  /** Base directory for a relative path. */
  directory: string;
  spot: ConfigLocation;
};

/** Returns the file's content, or reports a problem and returns null. */
export function readPemFile(
  { path, directory, spot }: ConfiguredPath,
  files: Files,
  findings: ConfigDiagnostics,
): string | null {
  const file = readText(files, resolve(directory, path), path);
  // PEM text that was copied from a YAML file or a web page may be indented.
  if (file.ok) return file.text.replaceAll(/^[^\S\r\n]+/gm, '');
  const what = path.includes('-----') ? 'contains PEM text instead of a path' : file.what;
  findings.problem(spot, what, file.remedy ?? `use the path of a PEM file, relative to ${directory}`);
  return null;
}

/** A secret may be group-readable, so that the process can read it through its group. */
const OWNER_AND_GROUP = 0o040;

/**
 * Returns the content of a secret file, or reports a problem and returns null. `kind` describes the content
 * in error messages.
 */
export function readSecretFile(
  configured: ConfiguredPath,
  kind: 'password' | 'secret',
  files: Files,
  findings: ConfigDiagnostics,
): string | null {
  const { path, directory, spot } = configured;
  const file = readText(files, resolve(directory, path), path);
  if (file.ok) {
    warnIfKeyExposed(configured, OWNER_AND_GROUP, files, findings, 'secret');
    return file.text;
  }
  findings.problem(
    spot,
    file.what,
    file.remedy ?? `use the path of a file that contains the ${kind}, relative to ${directory}`,
  );
  return null;
}

/**
 * Returns the permissions, or null if they are unavailable. If the file was just deleted, the next read
 * reports the error.
 */
function permissionsOf(files: Files, path: string): { mode: number; accessClass: AccessClass } | null {
  try {
    const mode = files.mode(path);
    return mode === null ? null : { mode, accessClass: files.accessClass(path) };
  } catch {
    return null;
  }
}

/**
 * Warns if a key or secret file has group or other permission bits beyond `allowed`. Its group may always read
 * it if Rollcall depends on that.
 */
export function warnIfKeyExposed(
  { path, directory, spot }: ConfiguredPath,
  allowed: number,
  files: Files,
  findings: ConfigDiagnostics,
  kind: 'key' | 'secret' = 'key',
): void {
  const permissions = permissionsOf(files, resolve(directory, path));
  if (permissions === null) return;
  const { mode, accessClass } = permissions;
  const safeMode = 0o600 | allowed | (accessClass === 'group' ? OWNER_AND_GROUP : 0);
  if ((mode & 0o077 & ~safeMode) === 0) return;
  const what = `the ${kind} can be read by others (mode ${(mode & 0o777).toString(8).padStart(4, '0')})`;
  const chown = accessClass === 'others' ? 'make the user that runs Rollcall its owner, then ' : '';
  findings.warning(spot, what, `${chown}chmod ${safeMode.toString(8)} the file`);
}
