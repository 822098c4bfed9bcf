/** An app with OIDC login, at a host name that only the fake browser uses. */

import { randomBytes } from 'node:crypto';
import type { FastifyInstance } from 'fastify';
import { pino } from 'pino';
import { type AuthenticatorDeps, startAuthenticator } from '../core/auth/login-authenticator.ts';
import { createOidc } from '../core/auth/oidc/login.ts';
import { OIDC_CALLBACK_PATH, OIDC_DEFAULTS, type OidcSettings } from '../core/auth/oidc/settings.ts';
import { openTokens } from '../core/auth/tokens.ts';
import type { SessionRevocation, HistoryStore } from '../core/history/store.ts';
import { makeApp } from './app.ts';

export const HOME = 'http://board.example.org';
export const CALLBACK = HOME + OIDC_CALLBACK_PATH;
export const CLIENT = { clientId: 'rollcall', clientSecret: 'the secret of the tests' };

export const settingsFor = (issuer: string, differs: Partial<OidcSettings> = {}): OidcSettings => ({
  ...OIDC_DEFAULTS,
  ...CLIENT,
  issuer,
  label: 'Acme',
  scopes: ['openid', 'profile', 'groups'],
  roles: { operator: ['operators', 'root'], viewer: ['staff'] },
  redirectUri: CALLBACK,
  ...differs,
});

export type LogInApp = {
  app: FastifyInstance;
  logged(): string;
  close(): Promise<void>;
};

export const KEY = { id: 'k', key: randomBytes(32) };
const KEYS = { current: () => KEY, all: () => [KEY] };

type Options = {
  settings: OidcSettings;
  store: HistoryStore;
  now(): number;
  deadlineMs?: number;
  kept?: SessionRevocation[];
  access?: Partial<AuthenticatorDeps>;
};

export async function makeLogInApp({
  settings,
  store,
  now,
  deadlineMs = 60_000,
  kept = [],
  access,
}: Options): Promise<LogInApp> {
  let logged = '';
  const limits = { idleMs: 3_600_000, longestMs: 36_000_000 };
  const app = await makeApp({
    ...startAuthenticator({
      limits,
      accounts: [],
      tokens: await openTokens({ store, onError: () => {}, now }),
      headerAuth: null,
      oidc: createOidc({ settings, limits, keys: KEYS, deadlineMs, now }),
      publicUrl: HOME,
      trustedProxies: [],
      keys: KEYS,
      endings: [...kept],
      saveRevocation: (ending) => kept.push(ending),
      checkIntervalMs: 20,
      now,
      ...access,
    }),
    store,
    hosts: ['board.example.org'],
    log: pino({ level: 'trace' }, { write: (line: string) => (logged += line) }),
    now,
  });
  return { app, logged: () => logged, close: () => app.close() };
}

/** A minimal browser that stores cookies and follows redirects. */
export function createBrowser(app: FastifyInstance, host = 'board.example.org') {
  const cookies = new Map<string, string>();
  return {
    cookies,
    async go(url: string) {
      const answer = await app.inject({
        url,
        headers: {
          host,
          cookie: [...cookies].map((pair) => pair.join('=')).join('; '),
        },
      });
      for (const set of [answer.headers['set-cookie'] ?? []].flat()) {
        const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(set) ?? [];
        if (value === '') cookies.delete(name);
        else cookies.set(name, value);
      }
      return answer;
    },
  };
}
