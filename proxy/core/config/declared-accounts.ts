/** Reads the accounts of a configuration that may be invalid, to find out whose access was withdrawn. */

import type { Account } from '../auth/account.ts';
import { suggest } from '../domain/text/suggest.ts';
import { AccessOptions, AccountOptions } from './options/auth.ts';
import type { RootOptions } from './options/root.ts';
import type { Section } from './section.ts';

/** An account as written in the file, without validation. */
export type DeclaredAccount = {
  name: string | undefined;
  password: string | undefined;
  role: string | undefined;
  clusters?: readonly string[];
};

/** Returns null if the file does not show which accounts it means, such as after a typo in `accounts`. */
export function readDeclaredAccounts(settings: Section<typeof RootOptions>): DeclaredAccount[] | null {
  const root = settings.origin.value([]);
  if (typeof root !== 'object' || root === null || Array.isArray(root)) return null;
  const access = settings.section(AccessOptions, 'access');
  const isMisspelled = (keys: readonly string[], key: string): boolean =>
    !keys.includes(key) && keys.some((each) => suggest(each, [key]) !== undefined);
  // Wrong indentation moves `accounts` to the top level.
  if (isMisspelled(settings.keys(), 'access') || settings.keys().includes('accounts')) return null;
  if (access === undefined) return [];
  if (isMisspelled(access.keys(), 'accounts')) return null;
  return access.sections(AccountOptions, 'accounts').map((account) => ({
    name: account.text('name')?.normalize('NFC'),
    password: account.text('password'),
    role: account.text('role'),
    ...(account.has('clusters') && { clusters: account.get('clusters') ?? [] }),
  }));
}

/** Returns the names of the accounts that were removed, lost a cluster, or have another password or role. */
export const withdrawnAccounts = (
  running: readonly Account[],
  declared: readonly DeclaredAccount[],
): string[] =>
  running.filter((account) => !declared.some((each) => stillGrants(each, account))).map(({ name }) => name);

const stillGrants = ({ name, password, role, clusters }: DeclaredAccount, account: Account): boolean =>
  name === account.name &&
  password === account.password &&
  role === account.role &&
  (clusters === undefined || account.clusters?.every((key) => clusters.includes(key)) === true);
