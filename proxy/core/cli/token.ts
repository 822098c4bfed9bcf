/**
 * The `rollcall token` commands manage API tokens directly in the store. A running server picks up changes
 * within seconds.
 */

import { existsSync } from 'node:fs';
import { readCreatorRights } from '../auth/token-rights.ts';
import {
  type IssuedToken,
  type Tokens,
  creatorOf,
  dependentLinks,
  openTokens,
  parentIdOf,
} from '../auth/tokens.ts';
import type { Config } from '../config/config.ts';
import { parseDuration } from '../config/values.ts';
import { formatUtcTimestamp } from '../domain/text/utc.ts';
import { type StoreLocation, formatLocation } from '../history/location/location.ts';
import { openStore } from '../history/open.ts';
import type { HistoryStore } from '../history/store.ts';
import { TOKEN_LIFETIME, tokenAuditDetail, validateTokenDraft } from '../routes/auth/token-draft.ts';
import { escapeControlCharacters } from '../util/escape-control-characters.ts';
import { INVOCATION } from '../util/invocation.ts';
import { type Result, ok } from '../util/result.ts';
import { type AuditKind, COMMAND_LINE } from '../wire/audit.ts';
import { Role } from '../wire/session.ts';
import type { CommandArgs } from './command-line.ts';
import type { CommandName } from './commands.ts';
import { withActiveHistory } from './history-location.ts';
import { toColumns } from './history/columns.ts';
import { type Output, successOutput, failureOutput, noHistory, errorOutput } from './output.ts';

export type TokenCommand = Extract<CommandName, `token${string}`>;

type TokenCommandDeps = { config: Config; given: CommandArgs; now(): number };
type TokenCommandContext = TokenCommandDeps & { tokens: Tokens; store: HistoryStore };
type Runner = (context: TokenCommandContext) => Promise<Output>;
type RemovedAccount = { name: string; hasOtherLogin: boolean };

const RUNNERS = { 'token create': create, 'token list': list, 'token revoke': revoke } as const;

export const token = (command: TokenCommand, deps: TokenCommandDeps): Promise<Output> =>
  withActiveHistory(deps.config, async (place) =>
    isMissing(place) ? noHistory(place) : runOn(place, RUNNERS[command], deps),
  );

/** Revokes the API tokens of a removed account, and names what has ended and what has not. */
export const endTokensOf = (account: RemovedAccount, deps: TokenCommandDeps): Promise<Output> =>
  withActiveHistory(deps.config, async (place) =>
    isMissing(place) ? successOutput('') : runOn(place, (context) => revokeAll(account, context), deps),
  );

const isMissing = (place: StoreLocation): place is string => typeof place === 'string' && !existsSync(place);

async function runOn(place: StoreLocation, run: Runner, deps: TokenCommandDeps): Promise<Output> {
  // Only the holder of the data directory's lock converts old rows.
  const opened = await openStore(place, null);
  if (!opened.ok) return failureOutput(`${formatLocation(place)} could not be opened`, opened.error);
  const store = opened.value;
  let loadError: Output | null = null;
  const { access } = deps.config;
  const tokens = await openTokens({
    store,
    creatorRights: access === null ? undefined : (creator) => readCreatorRights(creator, access),
    onError: (what, failure) => (loadError = failureOutput(what, failure)),
    now: deps.now,
  });
  const output = loadError ?? (await run({ ...deps, tokens, store }));
  await store.close();
  return output;
}

async function create({
  config,
  given: commandArgs,
  now,
  tokens,
  store,
}: TokenCommandContext): Promise<Output> {
  const { role: written = 'viewer', clusters = '', expires } = commandArgs.values;
  const role = Role.safeParse(written);
  if (!role.success) return errorOutput(`--role must be ${Role.options.join(' or ')}`);
  const lifetime =
    expires === undefined
      ? null
      : parseDuration(expires, TOKEN_LIFETIME.shortestMs, TOKEN_LIFETIME.longestMs);
  if (lifetime?.ok === false) return errorOutput(`--expires: ${lifetime.what}; ${lifetime.remedy}`);
  const wanted = clusters === '' ? ('all' as const) : clusters.split(',').map((key) => key.trim());
  const keys = config.clusters.map(({ key }) => key);
  const draft = validateTokenDraft({ name: commandArgs.operand ?? '', clusters: wanted }, keys, 'all');
  if (!draft.ok) return errorOutput(`${draft.error.message} ${draft.error.remedy}`);
  const expiresAtMs = lifetime === null ? null : now() + lifetime.value;
  const created = await tokens.create({ ...draft.value, role: role.data, expiresAtMs }, null);
  if (!created.ok) {
    const { kind } = created.error;
    if (kind === 'name-taken') return errorOutput('a token with this name already exists; revoke it first');
    return errorOutput(
      kind === 'not-kept' ? created.error.failure.message : 'there are too many tokens; revoke one first',
    );
  }
  const { issued, secret } = created.value;
  await writeAudit(store, 'token-made', issued, now());
  const open =
    config.access === null ? 'Login is not configured, so API clients do not need a token yet. ' : '';
  return successOutput(
    `${secret}\n`,
    `${open}The token is shown only once; send it as "Authorization: Bearer TOKEN".\n`,
  );
}

async function list({ tokens, now }: TokenCommandContext): Promise<Output> {
  const rows = activeTokens(tokens).map(
    ({ name, role, clusters, lastSeenAtMs, expiresAtMs, madeBy, isSuspended }) => [
      name,
      isSuspended ? 'suspended' : (role ?? ''),
      clusters === 'all' ? 'all' : clusters.join(','),
      lastSeenAtMs === null ? 'never' : formatUtcTimestamp(lastSeenAtMs),
      expiresAtMs === null ? 'never' : expiresAtMs <= now() ? 'expired' : formatUtcTimestamp(expiresAtMs),
      escapeControlCharacters(madeBy ?? 'command line'),
    ],
  );
  return successOutput(
    `${toColumns([['name', 'role', 'clusters', 'last used', 'expires', 'created by'], ...rows]).join('\n')}\n`,
  );
}

/** Returns the token and the display links that ended with it. */
async function revokeAndAudit(
  issued: IssuedToken,
  { tokens, store, now }: TokenCommandContext,
): Promise<Result<IssuedToken[], { message: string }>> {
  const links = dependentLinks(tokens, issued);
  const revoked = await tokens.revoke(issued);
  if (!revoked.ok) return revoked;
  await writeAudit(store, 'token-revoked', issued, now());
  for (const link of links) await writeAudit(store, 'display-link-revoked', link, now());
  return ok([issued, ...links]);
}

async function revoke(context: TokenCommandContext): Promise<Output> {
  const { given: commandArgs, tokens } = context;
  const found = activeTokens(tokens).find(({ name }) => name === commandArgs.operand);
  if (found === undefined)
    return errorOutput(`there is no token with this name; see ${INVOCATION.command} token list`);
  const revoked = await revokeAndAudit(found, context);
  if (!revoked.ok) return failureOutput('the token could not be revoked', revoked.error);
  return successOutput(`${found.name} was revoked\n`);
}

async function revokeAll(account: RemovedAccount, context: TokenCommandContext): Promise<Output> {
  const { tokens, now } = context;
  const all = (tokens.list() ?? []).filter(({ revokedAtMs }) => revokedAtMs === null);
  const created = all.filter(({ id, madeBy }) => madeBy === account.name && parentIdOf(id) === null);
  // The name alone identifies the account only if there is no other way to log in.
  const owned = created.filter(
    (each) => each.role !== null && (creatorOf(each)?.by === 'account' || !account.hasOtherLogin),
  );
  const ended: IssuedToken[] = [];
  for (const each of owned) {
    const revoked = await revokeAndAudit(each, context);
    if (!revoked.ok) return failureOutput(`the token ${each.name} could not be revoked`, revoked.error);
    ended.push(...revoked.value);
  }
  const kept = created.filter(
    (each) =>
      !owned.includes(each) && !each.isSuspended && (each.expiresAtMs === null || each.expiresAtMs > now()),
  );
  const label = ({ role, name }: IssuedToken): string =>
    `${role === null ? 'display link' : 'API token'} "${name}"`;
  const lines = [
    ...ended.map((each) => `Revoked the ${label(each)}.`),
    ...kept.map(
      (each) =>
        `The ${label(each)} by ${account.name} stays valid. To end it, revoke it at /settings/tokens.`,
    ),
  ];
  return successOutput(lines.map((line) => `${escapeControlCharacters(line)}\n`).join(''));
}

/** API tokens that are not revoked, newest first. */
const activeTokens = (tokens: Tokens): IssuedToken[] =>
  (tokens.list() ?? []).filter(({ role, revokedAtMs }) => role !== null && revokedAtMs === null);

const writeAudit = (store: HistoryStore, kind: AuditKind, issued: IssuedToken, atMs: number) =>
  store.addAudit({
    atMs,
    kind,
    name: null,
    by: 'open',
    address: COMMAND_LINE,
    detail: tokenAuditDetail(issued),
  });
