/** Looks up the name of the client certificate or identity that an event gives only as a fingerprint or a UUID. */

import { z } from 'zod';
import { isBearerId } from '#core/domain/activity/operator.ts';
import { type Result, ok } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { read, text } from './read.ts';

const Named = z.object({ name: text(), type: text() });
const MAX_LENGTH = 100;
/** What a member does for a user has the member's certificate, whose name would pass for that of the user. */
const MEMBER_TYPE = /^server\b/i;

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
      return ok(name === '' || MEMBER_TYPE.test(type) ? null : name.slice(0, MAX_LENGTH).toWellFormed());
    }
    if (response.error.kind !== 'not-found' && response.error.kind !== 'forbidden') return response;
  }
  return ok(null);
}
