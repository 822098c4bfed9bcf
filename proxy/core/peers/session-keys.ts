/** Shares session encryption keys between proxies, so that a login on one is valid on all. */

import { withReadTimeout } from '../history/resume/saved-state.ts';
import type { Peers } from './peers.ts';

type Key = { id: string; key: Buffer };
type Keys = { current(nowMs: number): Key; all(): readonly Key[] };

/**
 * Each proxy encrypts with its own keys and decrypts with the keys of all proxies. `maxAgeMs` is the longest
 * time that a key's sessions stay valid.
 */
export async function shareSessionKeys(
  own: Keys,
  { sessionKeys, listen }: Pick<Peers, 'sessionKeys' | 'listen'>,
  maxAgeMs: number,
  onError: (reason: string) => void,
): Promise<Keys> {
  let others: readonly Key[] = [];
  /** ID of the last shared key. */
  let shared: string | undefined;
  const read = async (): Promise<void> => {
    const found = await sessionKeys.read();
    const known = new Set(own.all().map(({ id }) => id));
    if (found.ok) others = found.value.filter(({ id }) => !known.has(id));
  };
  const share = async (key: Key): Promise<void> => {
    if (key.id === shared) return;
    shared = key.id;
    const result = await sessionKeys.add(key, maxAgeMs);
    if (result.ok) return;
    shared = undefined;
    onError(result.error.message);
  };
  const [newest] = own.all();
  listen('session_keys', () => {
    void read();
    const [latest] = own.all();
    // Retry, in case the key could not be stored earlier.
    if (latest !== undefined) void share(latest);
  });
  // An unreachable database must not block startup. The keys are exchanged when it returns.
  await withReadTimeout(Promise.all([newest && share(newest), read()]));
  return {
    current(nowMs) {
      const key = own.current(nowMs);
      void share(key);
      return key;
    },
    all: () => [...own.all(), ...others],
  };
}
