/** Who may log in, and how, as the settings have it. */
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

/** How soon it counts at the latest that a command revoked a token. */
const LOOK_EVERY_MS = 2000;

export type LogInDeps = {
  config: Config;
  store: HistoryStore;
  /** Others on the same database; null: there can be none. */
  peers: Peers | null;
  /** A simulated cluster is shown: nothing is kept over a restart. */
  demo: boolean;
  log: FastifyBaseLogger;
  now(): number;
};

/** What the last run ended stays ended. */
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
      'which sessions were ended could not be read, so everybody has to log in again',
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
            'the key of sessions could not be shared: others do not know who logs in here',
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
        if (!kept.ok) log.error({ reason: kept.error.message }, 'a log-out holds only until the next start');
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

/** Somebody else's word for who somebody is: of those who are not listed, it is told that they gave it. */
const vouchingBy = (header: VouchingSettings, log: FastifyBaseLogger): Vouching =>
  createVouching(header, (address) =>
    log.warn(
      { address, header: header.name },
      'a user was named by an address that is not in access.header.from, which counts for nothing',
    ),
  );
