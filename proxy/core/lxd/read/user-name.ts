/** Looks up the name of the client certificate or TLS identity that an event gives only as a fingerprint. */

import { z } from 'zod';
import { type Result, ok } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { read, text } from './read.ts';

const Named = z.object({ name: text(), type: text() });
const MAX_LENGTH = 100;
/** What a member does for a user has the member's certificate, whose name would pass for that of the user. */
const MEMBER_TYPE = /^server\b/i;

/** Returns null if the fingerprint has no name that Rollcall may read. LXD lists identities apart from certificates. */
export async function fetchUserName(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  { fingerprint, hasIdentities }: { fingerprint: string; hasIdentities: boolean },
  options: GetOptions,
): Promise<Result<string | null, Failure>> {
  for (const collection of [...(hasIdentities ? ['auth/identities/tls'] : []), 'certificates']) {
    const response = await read(client, origin, `/1.0/${collection}/${fingerprint}`, Named, options);
    if (response.ok) {
      const { name, type } = response.value.value;
      return ok(name === '' || MEMBER_TYPE.test(type) ? null : name.slice(0, MAX_LENGTH).toWellFormed());
    }
    if (response.error.kind !== 'not-found' && response.error.kind !== 'forbidden') return response;
  }
  return ok(null);
}
