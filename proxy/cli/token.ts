/**
 * The `rollcall token` commands manage API tokens directly in the store. A running server picks up changes
 * within seconds.
 */
import { existsSync } from 'node:fs';
import type { Config } from '../config/config.ts';
import { parseDuration } from '../config/values.ts';
import { TOKEN_LASTS, draftOf } from '../features/auth/token-draft.ts';
import { type Issued, type Tokens, openTokens } from '../auth/tokens.ts';
import { openStore } from '../history/open.ts';
import { nameOfPlace } from '../history/place.ts';
import { placeInUse } from '../history/place-in-use.ts';
import type { HistoryStore } from '../history/store.ts';
import type { AuditKind } from '../wire/audit.ts';
import { Role } from '../wire/session.ts';
import type { Given } from './command-line.ts';
import type { CommandName } from './commands.ts';
import { formatMoment, toColumns } from './history/columns.ts';
import { type Output, done, failed, noHistory, refused } from './output.ts';

export type TokenCommand = Extract<CommandName, `token${string}`>;
export const isOfTokens = (command: CommandName): command is TokenCommand => command.startsWith('token');

type Surroundings = { config: Config; given: Given; now(): number };
type Work = Surroundings & { tokens: Tokens; store: HistoryStore };

export async function token(command: TokenCommand, surroundings: Surroundings): Promise<Output> {
  const { place } = await placeInUse(surroundings.config);
  if (typeof place === 'string' && !existsSync(place)) return noHistory(place);
  const opened = await openStore(place);
  if (!opened.ok) return failed(`${nameOfPlace(place)} could not be opened`, opened.error);
  const store = opened.value;
  let trouble: Output | null = null;
  const tokens = await openTokens({
    store,
    onTrouble: (what, failure) => (trouble = failed(what, failure)),
    now: surroundings.now,
  });
  const run = { 'token create': create, 'token list': list, 'token revoke': revoke }[command];
  const output = trouble ?? (await run({ ...surroundings, tokens, store }));
  await store.close();
  return output;
}

async function create({ config, given, now, tokens, store }: Work): Promise<Output> {
  const { role: written = 'viewer', clusters = '', expires } = given.values;
  const role = Role.safeParse(written);
  if (!role.success) return refused(`--role must be ${Role.options.join(' or ')}`);
  const lasts =
    expires === undefined ? null : parseDuration(expires, TOKEN_LASTS.shortestMs, TOKEN_LASTS.longestMs);
  if (lasts?.ok === false) return refused(`--expires: ${lasts.what}; ${lasts.remedy}`);
  const wanted = clusters === '' ? ('all' as const) : clusters.split(',').map((key) => key.trim());
  const keys = config.clusters.map(({ key }) => key);
  const draft = draftOf({ name: given.operand ?? '', clusters: wanted }, keys, 'all');
  if (!draft.ok) return refused(`${draft.error.message} ${draft.error.remedy}`);
  const expiresAtMs = lasts === null ? null : now() + lasts.value;
  const made = await tokens.make({ ...draft.value, role: role.data, expiresAtMs }, null);
  if (!made.ok) {
    const { kind } = made.error;
    if (kind === 'name-taken') return refused('a token with this name already exists; revoke it first');
    return refused(kind === 'not-kept' ? made.error.message : 'there are too many tokens; revoke one first');
  }
  const { issued, secret } = made.value;
  await note(store, 'token-made', issued, now());
  const open =
    config.access === null ? 'Login is not configured, so API clients do not need a token yet. ' : '';
  return done(
    `${secret}\n`,
    `${open}The token is shown only once; send it as "Authorization: Bearer TOKEN".\n`,
  );
}

async function list({ tokens, now }: Work): Promise<Output> {
  const rows = holding(tokens).map(({ name, role, clusters, lastSeenAtMs, expiresAtMs }) => [
    name,
    role ?? '',
    clusters === 'all' ? 'all' : clusters.join(','),
    lastSeenAtMs === null ? 'never' : formatMoment(lastSeenAtMs),
    expiresAtMs === null ? 'never' : expiresAtMs <= now() ? 'expired' : formatMoment(expiresAtMs),
  ]);
  return done(`${toColumns([['name', 'role', 'clusters', 'last used', 'expires'], ...rows]).join('\n')}\n`);
}

async function revoke({ given, tokens, store, now }: Work): Promise<Output> {
  const found = holding(tokens).find(({ name }) => name === given.operand);
  if (found === undefined) return refused('there is no token with this name; see rollcall token list');
  const revoked = await tokens.revoke(found);
  if (!revoked.ok) return failed('the token could not be revoked', revoked.error);
  await note(store, 'token-revoked', found, now());
  return done(`${found.name} was revoked\n`);
}

/** API tokens that are not revoked, newest first. */
const holding = (tokens: Tokens): Issued[] =>
  (tokens.list() ?? []).filter(({ role, revokedAtMs }) => role !== null && revokedAtMs === null);

const note = (store: HistoryStore, kind: AuditKind, { name }: Issued, atMs: number) =>
  store.addAudit({ atMs, kind, name: null, by: 'open', address: 'command line', detail: name });
