import { join } from 'node:path';
import type { FastifyBaseLogger } from 'fastify';
import { createOpenAuthenticator } from '../core/auth/authenticator.ts';
import { startAuthenticator } from '../core/auth/login-authenticator.ts';
import { KEY_ROTATION_MS, openSessionKeys } from '../core/auth/session-keys.ts';
import { readCreatorRights } from '../core/auth/token-rights.ts';
import { openTokens, DISPLAY_LIMITS } from '../core/auth/tokens.ts';
import { type HeaderAuthConfig, type HeaderAuth, createHeaderAuth } from '../core/auth/trusted-header.ts';
import type { Config } from '../core/config/config.ts';
import type { HistoryStore } from '../core/history/store.ts';
import type { Peers } from '../core/peers/peers.ts';
import { shareSessionKeys } from '../core/peers/session-keys.ts';
import { createExpiryClock } from '../core/util/monotonic-clock.ts';
import type { AppDeps } from './app.ts';

/** The maximum delay before a token that was revoked with the CLI stops working. */
const REVOCATION_CHECK_INTERVAL_MS = 2000;

export type StartAuthDeps = {
  config: Config;
  store: HistoryStore;
  /** The other Rollcall processes that share the database. Null if the database is not shared. */
  peers: Peers | null;
  /** In demo mode, session keys are not saved to disk. */
  demo: boolean;
  log: FastifyBaseLogger;
  now(): number;
};

/** Sets up the configured login methods. Sessions that were revoked before a restart stay revoked. */
export async function startAuth({
  config,
  store,
  peers,
  demo,
  log,
  now,
}: StartAuthDeps): Promise<Pick<AppDeps, 'access' | 'passwords' | 'oidc' | 'tokens'>> {
  const { access, publicUrl, trustedProxies } = config;
  if (access === null)
    return {
      access: createOpenAuthenticator(trustedProxies, publicUrl),
      passwords: null,
      oidc: null,
      tokens: null,
    };
  const endings = await store.endings();
  if (!endings.ok) {
    log.warn(
      { reason: endings.error.message },
      'could not read the revoked sessions, so all users must log in again',
    );
  }
  const { sessions: limits, accounts, oidc, header } = access;
  const isLocked = (account: string): boolean => auth.passwords?.isSuspended(account) ?? false;
  const tokens = await openTokens({
    store,
    creatorRights: (creator) => readCreatorRights(creator, access, isLocked),
    onError: (description, { kind, message }) => log.error({ kind, reason: message }, description),
    now,
  });
  const longestMs = Math.max(limits.longestMs, DISPLAY_LIMITS.idleMs);
  const localKeys = openSessionKeys({
    path: demo ? null : join(config.dataDir, 'session.keys'),
    longestMs,
    nowMs: now(),
    onError: (description, error) => log.warn({ err: error }, description),
  });
  const createOidc = oidc && (await import('./lazy-modules.ts')).createOidc;
  const keys =
    peers === null
      ? localKeys
      : await shareSessionKeys(localKeys, peers, longestMs + KEY_ROTATION_MS, (reason) =>
          log.warn(
            { reason },
            'could not share the session key: other Rollcall processes will not accept logins made here',
          ),
        );
  const { applyRevocations, ...auth } = startAuthenticator({
    limits,
    accounts,
    tokens,
    oidc: createOidc && createOidc({ settings: oidc, limits, keys, now }),
    headerAuth: header && setUpTrustedHeader(header, log),
    publicUrl,
    trustedProxies,
    keys,
    endings: endings.ok ? endings.value : null,
    saveRevocation(ending) {
      void store.addEnding(ending).then((saved) => {
        if (!saved.ok)
          log.error(
            { reason: saved.error.message },
            'could not save a logout: the session will be valid again after a restart',
          );
      });
    },
    checkIntervalMs: Math.min(config.rollCallIntervalMs, REVOCATION_CHECK_INTERVAL_MS),
    now,
    sessionsEndBy: createExpiryClock(now),
  });
  for (const { name, role, madeBy, revokedAtMs, isSuspended } of tokens.list() ?? [])
    if (isSuspended && role !== null && revokedAtMs === null)
      log.warn({ name, creator: madeBy }, 'an API token is suspended while its creator has no access');
  peers?.listen('displays', tokens.reload);
  peers?.listen('access_endings', async () => {
    const latest = await store.endings();
    if (latest.ok) applyRevocations(latest.value);
  });
  return { ...auth, tokens };
}

/** Sets up trusted header authentication, and logs attempts to use it from untrusted addresses. */
const setUpTrustedHeader = (header: HeaderAuthConfig, log: FastifyBaseLogger): HeaderAuth =>
  createHeaderAuth(header, (address) =>
    log.warn(
      { address, header: header.name },
      'ignored the user header from an address that is not in access.header.from',
    ),
  );
