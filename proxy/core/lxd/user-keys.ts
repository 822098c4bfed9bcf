/** Reduces the `user.*` keys of instances and members, which can hold secrets, to what the filter and the pages need. */

import { createHmac, createSecretKey } from 'node:crypto';
import { isUserKey } from '../domain/instances/user-filter.ts';
import { hiddenValue, isHiddenValue } from '../domain/members/hidden-value.ts';
import type { MonitoredInstance } from '../wire/placement.ts';

const MAX_DIGESTS = 64;
/** 66 bits. */
const DIGEST_LENGTH = 11;
const MAX_VISIBLE_LENGTH = 1000;

type ReducedKeys = Pick<MonitoredInstance, 'userDigests' | 'userConfig'>;

export type UserKeys = {
  /** `config` is the expanded configuration of an instance. */
  reduce(config: object): ReducedKeys;
  /** Replaces the values of a member's keys that are not visible. In an edit, null removes a key. */
  hide<Value extends string | null>(config: Readonly<Record<string, Value>>): Record<string, Value | string>;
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
    hide: (config) =>
      Object.fromEntries(
        Object.entries(config).map(([key, value]) => {
          const isKept =
            !key.startsWith('user.') || visibleKeys.includes(key) || value === null || isHiddenValue(value);
          return [key, isKept ? value : hiddenValue(completeMark, digestOf(`${key}=${value}`))];
        }),
      ),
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
