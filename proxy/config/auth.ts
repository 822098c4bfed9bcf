import { type Account, DEFAULT_LIMITS } from '../auth/account.ts';
import type { SessionLimits } from '../auth/session.ts';
import { MAX_USER_NAME_LENGTH } from '../domain/access/user-name.ts';
import { parsePasswordHash } from '../auth/password-hash.ts';
import { INVOCATION } from '../util/invocation.ts';
import { Role } from '../wire/session.ts';
import type { AccessConfig } from './config.ts';
import type { Environment } from './environment.ts';
import type { Settings } from './file-schema.ts';
import type { Files } from './files.ts';
import { readHeader } from './trusted-header.ts';
import { readOidc } from './oidc.ts';
import { quote } from './problems.ts';
import type { Section } from './section.ts';
import { formatDuration, rejectDuplicates, oneOf, parseDuration, type Parsed, invalid } from './values.ts';
import { DAY_MS } from '../domain/time.ts';

const MIN_SESSION_MS = 5 * 60_000;
const MAX_SESSION_MS = 400 * DAY_MS;

type AccessSection = Section<NonNullable<Settings['access']>>;

/** Reads the `access` section. Returns null if it is absent, which disables login. */
export function readAccess(
  settings: Section<Settings>,
  sources: { env: Environment; files: Files },
  publicUrl: string | null,
  clusters: readonly string[],
): AccessConfig | null {
  const access = settings.section('access');
  if (access === undefined) return null;
  const config = {
    sessions: readLimits(access),
    accounts: readAccounts(access, clusters),
    oidc: readOidc(settings, sources, publicUrl),
    header: readHeader(access),
  };
  if (!access.has('accounts') && !access.has('oidc') && !access.has('header')) {
    const remedy = 'add accounts (each with a name, password and role), or set oidc or header';
    access.problem('has no login method', remedy);
  }
  return config;
}

function readLimits(access: AccessSection): SessionLimits {
  const read = (key: 'idle' | 'longest') =>
    access.section('sessions')?.read(key, (text) => parseDuration(text, MIN_SESSION_MS, MAX_SESSION_MS));
  const [idle, longest] = [read('idle'), read('longest')];
  const idleMs = idle ?? Math.min(DEFAULT_LIMITS.idleMs, longest ?? Number.POSITIVE_INFINITY);
  const longestMs = longest ?? Math.max(DEFAULT_LIMITS.longestMs, idleMs);
  if (idleMs > longestMs) {
    const message = `${quote(formatDuration(idleMs))} exceeds longest, which is ${formatDuration(longestMs)}`;
    access.problem(message, 'reduce "idle" or increase "longest"', 'sessions', 'idle');
  }
  return { idleMs, longestMs };
}

function readAccounts(access: AccessSection, clusters: readonly string[]): Account[] {
  const parseName = rejectDuplicates(
    parseAccountName,
    'is already used by another account',
    'rename one of them',
  );
  return access.sections('accounts').flatMap((account) => {
    const name = account.read('name', parseName);
    const password = account.read('password', parsePassword);
    const role = account.read('role', oneOf(Role.options, 'not a role'));
    const allowedClusters = account.list('clusters', oneOf(clusters, 'not a configured cluster'));
    if (name === undefined || password === undefined || role === undefined) return [];
    return { name, password, role, ...(account.has('clusters') && { clusters: allowedClusters }) };
  });
}

export function parseAccountName(text: string): Parsed<string> {
  const name = text.normalize('NFC');
  if (name.length <= MAX_USER_NAME_LENGTH && !/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u.test(name))
    return { ok: true, value: name };
  return invalid(
    `${quote(text)} is not a valid account name`,
    `use 1 to ${MAX_USER_NAME_LENGTH} visible characters`,
  );
}

/** The error omits the value, because it could be a plaintext password. */
const parsePassword = (text: string): Parsed<string> =>
  parsePasswordHash(text) === null
    ? invalid(
        'is not a password hash',
        `run \`${INVOCATION.publicCommand} passwd\` and paste its output here`,
      )
    : { ok: true, value: text };
