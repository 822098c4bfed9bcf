/** Looks up the name of the client certificate or identity that an event gives only as a fingerprint or a UUID. */

import { z } from 'zod';
import { isBearerId } from '#core/domain/activity/operator.ts';
import { type Result, ok } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { listOf, read, text } from './read.ts';

const Named = z.object({ name: text(), type: text() });
const MAX_LENGTH = 100;
/** What a member does for a user has the member's certificate, whose name would pass for that of the user. */
const MEMBER_TYPE = /^server\b/i;

const shorten = (name: string): string => name.slice(0, MAX_LENGTH).toWellFormed();

/** Returns null if the user has no name that Rollcall may read. LXD lists identities apart from certificates. */
export async function fetchUserName(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  { id, hasIdentities }: { id: string; hasIdentities: boolean },
  options: GetOptions,
): Promise<Result<string | null, Failure>> {
  const method = isBearerId(id) ? 'bearer' : 'tls';
  const collections = [
    ...(hasIdentities ? [`auth/identities/${method}`] : []),
    ...(method === 'tls' ? ['certificates'] : []),
  ];
  for (const collection of collections) {
    const response = await read(client, origin, `/1.0/${collection}/${id}`, Named, options);
    if (response.ok) {
      const { name, type } = response.value.value;
      return ok(name === '' || MEMBER_TYPE.test(type) ? null : shorten(name));
    }
    if (response.error.kind !== 'not-found' && response.error.kind !== 'forbidden') return response;
  }
  return ok(null);
}

export type TrustedClient = { id: string; name: string; isUnrestricted: boolean; isMember: boolean };

const Certificates = listOf(
  z
    .object({ fingerprint: z.string(), name: text(), type: text(), restricted: z.boolean().catch(true) })
    .transform(({ fingerprint: id, name, type, restricted }) => ({
      id,
      name,
      isUnrestricted: type === 'client' && !restricted,
      isMember: MEMBER_TYPE.test(type),
    })),
);
const Identities = listOf(
  z.object({ id: z.string(), name: text(), type: text() }).transform(({ id, name, type }) => ({
    id,
    name,
    isUnrestricted: false,
    isMember: MEMBER_TYPE.test(type),
  })),
);

/** Omits a list that cannot be read. A certificate comes after its identity, because it says more. */
export async function fetchClients(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  hasIdentities: boolean,
  options: GetOptions,
): Promise<TrustedClient[]> {
  const lists = await Promise.all([
    ...(hasIdentities ? [read(client, origin, '/1.0/auth/identities?recursion=1', Identities, options)] : []),
    read(client, origin, '/1.0/certificates?recursion=1', Certificates, options),
  ]);
  return lists
    .flatMap((list) => (list.ok ? list.value.value : []))
    .map((each) => ({ ...each, name: shorten(each.name) }));
}
