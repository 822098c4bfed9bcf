/** Reads the certificates that a server trusts. */

import { z } from 'zod';
import type { GetOptions, LxdClient } from '../client.ts';
import { type ReadResult, read, strings } from './read.ts';

export const TrustedCertificate = z.object({
  fingerprint: z.string().regex(/^[0-9a-f]{64}$/),
  type: z.string(),
  restricted: z.boolean(),
  projects: strings,
});
export type TrustedCertificate = z.infer<typeof TrustedCertificate>;

/** `GET /1.0/certificates`. One invalid entry fails the request, because callers need the complete list. */
export const fetchTrustStore = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  options: GetOptions,
): ReadResult<TrustedCertificate[]> =>
  read(client, origin, '/1.0/certificates?recursion=1', z.array(TrustedCertificate), options);
