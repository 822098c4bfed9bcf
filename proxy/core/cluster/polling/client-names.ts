/**
 * Names the client or identity that an event is about. The event has only its fingerprint, and the server forgets a
 * removed one, so the names are read in advance and kept.
 */

import { isBearerId, isFingerprint } from '#core/domain/activity/operator.ts';
import { boundedMap } from '#core/domain/bounded-map.ts';
import type { TrustedClient } from '#core/lxd/read/user-name.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';

const MAX_CLIENTS = 5000;

export const changesClient = ({ action }: LifecycleEvent): boolean =>
  /^(?:certificate|identity)-(?:created|updated|deleted)$/.test(action);

export type ClientNames = {
  /** Reads the list again. An event that was missed may have changed it. */
  reload(): void;
  /** The clients that the server trusts now. Null if the last request has failed. */
  listed(): readonly TrustedClient[] | null;
  onEvent(event: LifecycleEvent): void;
  withName(event: LifecycleEvent): LifecycleEvent;
  /** Returns the name of a listed client that is no member. */
  userName(id: string): string | undefined;
  /** Whether the event is about a client, and the list is being read. */
  isPending(event: LifecycleEvent): boolean;
};

/** `fetch` returns what Rollcall may read, or null after a failure. Without a name, lists show the fingerprint. */
export function createClientNames(fetch: () => Promise<TrustedClient[] | null>): ClientNames {
  const known = boundedMap<TrustedClient>(MAX_CLIENTS);
  let state: 'idle' | 'reading' | 'outdated' = 'idle';
  let listed: TrustedClient[] | null = null;
  const read = async (): Promise<void> => {
    state = 'reading';
    listed = await fetch();
    for (const client of listed ?? []) known.set(client.id, client);
    if (state === 'reading') state = 'idle';
    else await read();
  };
  const reload = (): void => {
    if (state === 'idle') void read();
    else state = 'outdated';
  };
  /** The event of a certificate has the fingerprint as the user typed it, which can be its beginning. */
  const find = ({ action, subject }: LifecycleEvent): TrustedClient | undefined => {
    if (!action.startsWith('certificate-')) return known.get(subject);
    const [only, other] = [...known.values()].filter(({ id }) => id.startsWith(subject));
    return other === undefined ? only : undefined;
  };
  return {
    reload,
    listed: () => listed,
    onEvent(event) {
      if (changesClient(event)) reload();
    },
    withName(event) {
      const client = changesClient(event) ? find(event) : undefined;
      if (client === undefined) return event;
      // The ID of an OIDC identity is its email address, which says more than its name.
      const isOpaque = isFingerprint(client.id) || isBearerId(client.id);
      return {
        ...event,
        ...(isOpaque && client.name !== '' && { subjectName: client.name }),
        ...(client.isUnrestricted && { isUnrestricted: true }),
      };
    },
    userName(id) {
      const client = known.get(id);
      return client === undefined || client.isMember || client.name === '' ? undefined : client.name;
    },
    isPending: (event) => state !== 'idle' && changesClient(event),
  };
}
