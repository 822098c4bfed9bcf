import { randomBytes } from 'node:crypto';
import { IncomingMessage } from 'node:http';
import { Socket } from 'node:net';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { DAY_MS } from '../domain/time.ts';
import { type Authenticator, createOpenAuthenticator } from './authenticator.ts';
import { startAuthenticator } from './login-authenticator.ts';
import type { SealKey } from './seal.ts';

const LIMITS = { idleMs: 10 * DAY_MS, longestMs: 100 * DAY_MS };

let nowMs: number;
/** A browser's cookies for one host name, oldest first. It sends all of them to every port. */
let jar: Map<string, string>;
beforeEach(() => {
  nowMs = 0;
  jar = new Map();
});

const newKey = (): SealKey => ({ id: randomBytes(6).toString('base64url'), key: randomBytes(32) });

/** `shared` has the keys of other processes on the same database, or from before a rotation. */
function start(key = newKey(), shared: SealKey[] = []): Authenticator {
  const { access } = startAuthenticator({
    limits: LIMITS,
    accounts: [],
    tokens: {
      identifyApiToken: () => null,
      isUnverifiable: () => false,
      standing: ({ name }) =>
        name === 'revoked' && nowMs > 1 ? null : { role: 'viewer', clusters: 'all', limits: LIMITS },
      whyEnded: () => 'revoked',
      reload: () => {},
    },
    headerAuth: null,
    oidc: null,
    publicUrl: null,
    trustedProxies: [],
    keys: { current: () => key, all: () => [key, ...shared] },
    endings: [],
    saveRevocation: () => {},
    checkIntervalMs: DAY_MS,
    now: () => nowMs,
  });
  onTestFinished(access.close);
  return access;
}

const requestWith = (cookies = jar): IncomingMessage =>
  Object.assign(new IncomingMessage(new Socket()), {
    headers: { cookie: [...cookies].map((pair) => pair.join('=')).join('; ') },
  });

function store(lines: readonly string[]): void {
  for (const line of lines) {
    const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(line) ?? [];
    if (value === '') jar.delete(name);
    else jar.set(name, value);
  }
}

function logIn(access: Authenticator, name: string, request = requestWith()): void {
  nowMs += 1;
  store(
    access.startSession(request, { by: 'display', name, role: 'viewer', clusters: 'all', mark: null })
      .cookies,
  );
}

const logOut = (access: Authenticator): void =>
  store(access.endSession(requestWith(), access.viewerOf(requestWith()), 'this'));

/** Returns who is logged in. */
function visit(access: Authenticator): string | null {
  const viewer = access.viewerOf(requestWith());
  if (viewer !== null) store(access.renewal(requestWith(), viewer));
  return viewer?.name ?? null;
}

describe('a login', () => {
  it('is neither used nor ended by another installation on the host', () => {
    const [north, south] = [start(), start()];
    logIn(north, 'ana');
    expect(visit(south)).toBeNull();
    logOut(south);
    logOut(createOpenAuthenticator());
    logIn(south, 'ben');
    nowMs += 2 * DAY_MS;
    expect([north, south, north].map(visit)).toEqual(['ana', 'ben', 'ana']);
    logOut(south);
    expect([north, south].map(visit)).toEqual(['ana', null]);
  });

  it('is renewed, replaced and ended in one cookie by processes with different keys', () => {
    const [a, b] = [newKey(), newKey()];
    const [one, other] = [start(a, [b]), start(b, [a])];
    logIn(one, 'ana');
    const names = [...jar.keys()];
    for (const access of [other, one, other]) {
      nowMs += 9 * DAY_MS;
      expect(visit(access)).toBe('ana');
    }
    logIn(other, 'ben');
    expect([visit(one), [...jar.keys()]]).toEqual(['ben', names]);
    logOut(one);
    expect(jar.size).toBe(0);
  });

  it("is replaced by a login without the browser's cookies, as after a provider's redirect", () => {
    const old = newKey();
    logIn(start(old), 'ana');
    const access = start(newKey(), [old]);
    logIn(access, 'ben', requestWith(new Map()));
    expect([visit(access), jar.size]).toEqual(['ben', 1]);
  });

  it('is reported as a revoked display link only by its own installation', () => {
    const [north, south] = [start(), start()];
    logIn(north, 'revoked');
    nowMs += 1;
    expect([north, south].map((access) => access.tokenError(requestWith()))).toEqual(['revoked', null]);
  });
});

it("cookies of lost keys stay below nginx's header limit, and the newest are kept", () => {
  for (let restarts = 0; restarts < 50; restarts += 1) logIn(start(), 'hall');
  const sites = Array.from({ length: 10 }, () => start());
  for (const site of sites) logIn(site, 'ana');
  expect(requestWith().headers.cookie?.length).toBeLessThan(8000);
  expect(new Set(sites.map(visit))).toEqual(new Set(['ana']));
});
