import { z } from 'zod';
import { type Account, DEFAULT_LIMITS } from '#core/auth/account.ts';
import { parsePasswordHash } from '#core/auth/password-hash.ts';
import type { SessionLimits } from '#core/auth/session.ts';
import { MAX_USER_NAME_LENGTH } from '#core/domain/access/user-name.ts';
import { DAY_MS, MINUTE_MS } from '#core/domain/time.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { Role } from '#core/wire/session.ts';
import type { Environment } from '../environment.ts';
import type { Files } from '../files.ts';
import { quote } from '../problems.ts';
import { type Section, withoutUnset } from '../section.ts';
import { formatDuration, type Parsed, invalid } from '../values.ts';
import { readClusterIds } from './cluster.ts';
import { OidcOptions, readOidc } from './oidc.ts';
import { choice, duration, names, reject, scalarOf } from './option.ts';
import { HeaderOptions, readHeader } from './trusted-header.ts';

const limit = duration(5 * MINUTE_MS, 400 * DAY_MS).optional();
const SessionOptions = z.strictObject({
  idle: limit.meta({ default: formatDuration(DEFAULT_LIMITS.idleMs) }).describe('Idle timeout.'),
  longest: limit.meta({ default: formatDuration(DEFAULT_LIMITS.longestMs) }).describe('Maximum lifetime.'),
});

export const AccountOptions = z.strictObject({
  name: scalarOf(parseAccountName).describe('The name to log in with.'),
  password: scalarOf(parsePassword).describe('The password hash that "rollcall passwd" prints.'),
  role: choice(Role.options, 'not a role').describe('A viewer can read. An operator can also make changes.'),
  clusters: names.optional().describe('IDs of the clusters that the user may access. Defaults to all.'),
});

export const AccessOptions = z.strictObject({
  sessions: SessionOptions.transform(toLimits).prefault({}).describe('How long a login lasts.'),
  accounts: z
    .array(AccountOptions)
    .min(1, 'list at least one, with a name, a password and a role')
    .optional()
    .describe('Local users.'),
  oidc: OidcOptions.optional().describe('Single sign-on with OpenID Connect. Requires publicUrl.'),
  header: HeaderOptions.optional().describe('Login by a reverse proxy that sends the user in a header.'),
});

/** Contains secrets. Never log this object. */
export type AccessConfig = ReturnType<typeof readAccess>;

export function readAccess(
  access: Section<typeof AccessOptions>,
  sources: { env: Environment; files: Files },
  publicUrl: string | null,
  clusters: readonly string[],
) {
  const oidc = access.section(OidcOptions, 'oidc');
  const header = access.section(HeaderOptions, 'header');
  const config = {
    sessions: access.get('sessions'),
    accounts: readAccounts(access, clusters),
    oidc: oidc ? readOidc(oidc, sources, publicUrl) : null,
    header: header ? readHeader(header) : null,
  };
  if (!access.has('accounts') && !access.has('oidc') && !access.has('header')) {
    const remedy = 'add accounts (each with a name, password and role), or set oidc or header';
    access.problem('has no login method', remedy);
  }
  return config;
}

function toLimits(
  { idle, longest }: z.output<typeof SessionOptions>,
  context: z.RefinementCtx,
): SessionLimits {
  const idleMs = idle ?? Math.min(DEFAULT_LIMITS.idleMs, longest ?? Number.POSITIVE_INFINITY);
  const longestMs = longest ?? Math.max(DEFAULT_LIMITS.longestMs, idleMs);
  if (idleMs > longestMs) {
    const message = `${quote(formatDuration(idleMs))} exceeds longest, which is ${formatDuration(longestMs)}`;
    reject(context, message, 'reduce "idle" or increase "longest"', 'idle');
  }
  return { idleMs, longestMs };
}

function readAccounts(access: Section<typeof AccessOptions>, known: readonly string[]): Account[] {
  const seen = new Set<string | undefined>();
  return access.sections(AccountOptions, 'accounts').flatMap((account) => {
    const { name, password, role } = account.values();
    const isDuplicate = name !== undefined && seen.has(name);
    if (isDuplicate)
      account.problem(`${quote(name)} is already used by another account`, 'rename one of them', 'name');
    seen.add(name);
    const clusters = readClusterIds(account, known);
    if (isDuplicate || name === undefined || password === undefined || role === undefined) return [];
    return withoutUnset({ name, password, role, clusters });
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
function parsePassword(text: string): Parsed<string> {
  return parsePasswordHash(text) === null
    ? invalid(
        'is not a password hash',
        `run \`${INVOCATION.publicCommand} passwd\` and paste its output here`,
      )
    : { ok: true, value: text };
}
