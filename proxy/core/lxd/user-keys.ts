/** Reduces the `user.*` keys of an instance, which can hold secrets, to what the filter and the pages need. */

import { createHmac, createSecretKey } from 'node:crypto';
import { isUserKey } from '../domain/instances/user-filter.ts';
import type { MonitoredInstance } from '../wire/placement.ts';

const MAX_DIGESTS = 64;
/** 66 bits. */
const DIGEST_LENGTH = 11;
const MAX_VISIBLE_LENGTH = 1000;

type ReducedKeys = Pick<MonitoredInstance, 'userDigests' | 'userConfig'>;

export type UserKeys = {
  /** `config` is the expanded configuration of an instance. */
  reduce(config: object): ReducedKeys;
  /** Returns a test for having all of these `KEY=VALUE` terms. Its result is null if that is not known. */
  matcher(terms: readonly string[]): (instance: ReducedKeys) => boolean | null;
};

/**
 * The digests pass to other proxies through the database, so their key must not be stored there. It derives
 * from the private key of the client certificate, whose holder can read the values from the cluster anyway.
 */
export function createUserKeys(clientKeyPem: string, visibleKeys: readonly string[] = []): UserKeys {
  const secret = createSecretKey(
    createHmac('sha256', clientKeyPem.replaceAll(/\s/g, '')).update('rollcall user keys').digest(),
  );
  const digestOf = (term: string): string =>
    createHmac('sha256', secret).update(term).digest('base64url').slice(0, DIGEST_LENGTH);
  /** Shows that no key was omitted, and that the digests were made with this secret. */
  const completeMark = digestOf('');
  return {
    reduce(config) {
      const entries = Object.entries(config).filter(
        (entry): entry is [string, string] => isUserKey(entry[0]) && typeof entry[1] === 'string',
      );
      const digests = entries.slice(0, MAX_DIGESTS).map(([key, value]) => digestOf(`${key}=${value}`));
      const visible = entries
        .filter(([key]) => visibleKeys.includes(key))
        .map(([key, value]) => [key, shorten(value)]);
      return {
        userDigests: (entries.length > MAX_DIGESTS ? digests : [completeMark, ...digests]).join(' '),
        ...(visible.length > 0 && { userConfig: Object.fromEntries(visible) }),
      };
    },
    matcher(terms) {
      const wanted = terms.map(digestOf);
      return ({ userDigests = '' }) => {
        if (wanted.every((digest) => userDigests.includes(digest))) return true;
        return userDigests.includes(completeMark) ? false : null;
      };
    },
  };
}

const shorten = (value: string): string =>
  value.length > MAX_VISIBLE_LENGTH ? `${value.slice(0, MAX_VISIBLE_LENGTH).toWellFormed()}…` : value;
