import { join } from 'node:path';
import type { FastifyBaseLogger } from 'fastify';
import type { Config } from '../config/config.ts';
import type { HistoryStore } from '../history/store.ts';
import type { AppDeps } from './app.ts';
import type { Peers } from '../peers/peers.ts';
import { shareSessionKeys } from '../peers/session-keys.ts';
import { openAccess } from '../auth/authenticator.ts';
import { rootOf } from '../auth/base-path.ts';
import { openTokens, DISPLAY_LIMITS } from '../auth/tokens.ts';
import { KEY_LASTS_MS, openSessionKeys } from '../auth/session-keys.ts';
import { startAccess } from '../auth/login-authenticator.ts';
import { createPatientClock } from '../steady-clock.ts';
import { type VouchingSettings, type Vouching, createVouching } from '../auth/trusted-header.ts';

/** The maximum delay before a token that was revoked with the CLI stops working. */
const LOOK_EVERY_MS = 2000;

export type LogInDeps = {
  config: Config;
  store: HistoryStore;
  /** Null unless the database is shared. */
  peers: Peers | null;
  /** In demo mode, session keys are not saved to disk. */
  demo: boolean;
  log: FastifyBaseLogger;
  now(): number;
};

/** Sets up the configured login methods. Sessions that were revoked before a restart stay revoked. */
export async function startLogIns({
  config,
  store,
  peers,
  demo,
  log,
  now,
}: LogInDeps): Promise<Pick<AppDeps, 'access' | 'passwords' | 'oidc' | 'tokens'>> {
  const { access, publicUrl, trustedProxies } = config;
  if (access === null)
    return {
      access: openAccess(trustedProxies, rootOf(publicUrl)),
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
  const tokens = await openTokens({
    store,
    onTrouble: (what, { kind, message }) => log.error({ kind, reason: message }, what),
    now,
  });
  const longestMs = Math.max(limits.longestMs, DISPLAY_LIMITS.idleMs);
  const own = openSessionKeys({
    path: demo ? null : join(config.dataDir, 'session.keys'),
    longestMs,
    nowMs: now(),
    onTrouble: (what, error) => log.warn({ err: error }, what),
  });
  const createOidc = oidc && (await import('./lazy-modules.ts')).createOidc;
  const keys =
    peers === null
      ? own
      : await shareSessionKeys(own, peers, longestMs + KEY_LASTS_MS, (reason) =>
          log.warn(
            { reason },
            'could not share the session key: other Rollcall processes will not accept logins made here',
          ),
        );
  const { learn, ...logIns } = startAccess({
    limits,
    accounts,
    tokens,
    oidc: createOidc && createOidc({ settings: oidc, limits, keys, now }),
    vouching: header && vouchingBy(header, log),
    publicUrl,
    trustedProxies,
    keys,
    endings: endings.ok ? endings.value : null,
    keep(ending) {
      void store.addEnding(ending).then((kept) => {
        if (!kept.ok)
          log.error(
            { reason: kept.error.message },
            'could not save a logout: the session will be valid again after a restart',
          );
      });
    },
    lookEveryMs: Math.min(config.rollCallIntervalMs, LOOK_EVERY_MS),
    now,
    sessionsEndBy: createPatientClock(now),
  });
  peers?.listen('displays', tokens.look);
  peers?.listen('access_endings', async () => {
    const found = await store.endings();
    if (found.ok) learn(found.value);
  });
  return { ...logIns, tokens };
}

/** Sets up trusted header authentication, and logs attempts to use it from untrusted addresses. */
const vouchingBy = (header: VouchingSettings, log: FastifyBaseLogger): Vouching =>
  createVouching(header, (address) =>
    log.warn(
      { address, header: header.name },
      'ignored the user header from an address that is not in access.header.from',
    ),
  );
