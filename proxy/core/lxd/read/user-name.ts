/** Looks up the name of the client certificate or identity that an event gives only as a fingerprint or a UUID. */

import { X509Certificate } from 'node:crypto';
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

/** `notAfterMs` is when its certificate expires. */
export type TrustedClient = {
  id: string;
  name: string;
  isUnrestricted: boolean;
  isMember: boolean;
  notAfterMs?: number;
};

/** A pending identity, and one that uses OIDC or a token, has no certificate. */
function expiryOf(pem: string): Pick<TrustedClient, 'notAfterMs'> {
  try {
    return { notAfterMs: new X509Certificate(pem).validToDate.getTime() };
  } catch {
    return {};
  }
}

const Certificates = listOf(
  z
    .object({
      fingerprint: z.string(),
      name: text(),
      type: text(),
      restricted: z.boolean().catch(true),
      certificate: text(),
    })
    .transform(({ fingerprint: id, name, type, restricted, certificate }) => ({
      ...expiryOf(certificate),
      id,
      name,
      isUnrestricted: type === 'client' && !restricted,
      isMember: MEMBER_TYPE.test(type),
    })),
);
const Identities = listOf(
  z
    .object({ id: z.string(), name: text(), type: text(), tls_certificate: text() })
    .transform(({ id, name, type, tls_certificate }) => ({
      ...expiryOf(tls_certificate),
      id,
      name,
      isUnrestricted: false,
      isMember: MEMBER_TYPE.test(type),
    })),
);

/** Omits a list that Rollcall may not read. A certificate replaces its identity, because it says more. */
export async function fetchClients(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  hasIdentities: boolean,
  options: GetOptions,
): Promise<Result<TrustedClient[], Failure>> {
  const lists = await Promise.all([
    ...(hasIdentities ? [read(client, origin, '/1.0/auth/identities?recursion=1', Identities, options)] : []),
    read(client, origin, '/1.0/certificates?recursion=1', Certificates, options),
  ]);
  const clients = new Map<string, TrustedClient>();
  for (const list of lists) {
    if (list.ok)
      for (const each of list.value.value) clients.set(each.id, { ...each, name: shorten(each.name) });
    else if (list.error.kind !== 'not-found' && list.error.kind !== 'forbidden') return list;
  }
  return ok([...clients.values()]);
}
