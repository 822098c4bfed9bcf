import { createHash } from 'node:crypto';
import { type Result, err, ok } from '../util/result.ts';
import type { LoginRequest } from '../wire/login.ts';
import type { Account } from './account.ts';
import {
  type PasswordHash,
  type Verifier,
  createVerifier,
  decoyOf,
  parsePasswordHash,
} from './password-hash.ts';
import type { SessionLimits } from './session.ts';
import type { SessionClaims, Identity, SessionGrant } from './session.ts';
import { type Throttle, createThrottle } from './throttle.ts';

/** `why` is for the audit log only. Never send it to the client. */
export type LoginRejection =
  | { kind: 'wrong'; why: 'no such account' | 'wrong password' | 'locked by a configuration change' }
  | { kind: 'throttled'; waitMs: number }
  | { kind: 'busy' };

export type Passwords = {
  logIn(given: LoginRequest, address: string): Promise<Result<Identity, LoginRejection>>;
  /**
   * Returns the session's current permissions, or null if the account was removed or its password changed.
   */
  standing(claims: SessionClaims): SessionGrant | null;
  /** Denies the logins and sessions of these accounts. Replaces the previous list. */
  suspend(names: readonly string[]): void;
  isSuspended(name: string): boolean;
};

/** The maximum number of queued login attempts. Each takes a few hundred milliseconds to verify. */
const MAX_WAITING = 8;

export function createPasswords(
  accounts: readonly Account[],
  limits: SessionLimits,
  now: () => number,
  throttle: Throttle = createThrottle(now),
  verifier: Verifier = createVerifier({ maxWaiting: MAX_WAITING }),
): Passwords {
  const accountsByName = new Map(
    accounts.map((account) => [account.name, { ...account, hash: hashOf(account) }]),
  );
  const decoy = decoyOf([...accountsByName.values()].map(({ hash }) => hash));
  let suspended: ReadonlySet<string> = new Set();
  return {
    suspend(names) {
      suspended = new Set(names);
    },
    isSuspended: (name) => suspended.has(name),
    async logIn({ name: given, password }, address) {
      const name = given.normalize('NFC');
      const attempt = throttle.admit(name, address);
      if (!attempt.ok) return err({ kind: 'throttled', waitMs: attempt.error });
      const account = accountsByName.get(name);
      const verified = await verifier.verify(password, account?.hash ?? decoy);
      if (!verified.ok) {
        attempt.value.withdrawn();
        return err({ kind: 'busy' });
      }
      if (account === undefined) return err({ kind: 'wrong', why: 'no such account' });
      if (!verified.value) return err({ kind: 'wrong', why: 'wrong password' });
      if (suspended.has(name)) return err({ kind: 'wrong', why: 'locked by a configuration change' });
      attempt.value.succeeded();
      const { role, clusters = 'all' } = account;
      return ok({ by: 'account', name, role, clusters, mark: markOf(account) });
    },
    standing({ name, mark }) {
      const account = accountsByName.get(name);
      if (account === undefined || suspended.has(name) || markOf(account) !== mark) return null;
      return { role: account.role, clusters: account.clusters ?? 'all', limits };
    },
  };
}

function hashOf({ name, password }: Account): PasswordHash {
  const hash = parsePasswordHash(password);
  if (hash === null) throw new Error(`the password hash of ${name} was not validated`);
  return hash;
}

const markOf = ({ password }: Account): string =>
  createHash('sha256').update(password).digest('base64url').slice(0, 16);
