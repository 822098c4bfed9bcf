/** Reads everything on a server that enrollment may have created. */

import { z } from 'zod';
import { TrustedCertificate } from '#core/lxd/read/trust-store.ts';
import { type Result, ok } from '#core/util/result.ts';
import { type AdminClient, listOf } from '../admin/client.ts';
import { type InstalledScriptlet, readScriptlet } from '../admin/installed-scriptlet.ts';
import type { AdminServer } from '../admin/server.ts';
import {
  GROUPS,
  Group,
  IDENTITIES,
  Identity,
  type TrustEntry,
  get,
  restrictedCertificate,
} from '../admin/trust-store.ts';
import type { EnrollFailure } from '../failure.ts';

const Certificate = TrustedCertificate.extend({ name: z.string(), certificate: z.string().default('') });
const GroupWithMembers = Group.extend({
  description: z.string(),
  /** Identity IDs by authentication method. */
  identities: z.record(z.string(), listOf(z.string())).nullish(),
  identity_provider_groups: listOf(z.string()),
});

export type TrustInventory = {
  certificates: z.infer<typeof Certificate>[];
  /** Excludes the entries of `certificates`, which LXD also lists as identities. */
  identities: z.infer<typeof Identity>[];
  tokens: TrustEntry[];
  groups: z.infer<typeof GroupWithMembers>[];
  scriptlet: InstalledScriptlet;
};

export async function readInventory(
  client: AdminClient,
  { hasIdentities }: AdminServer,
): Promise<Result<TrustInventory, EnrollFailure>> {
  const [certificates, tokens, scriptlet, identities, groups] = await Promise.all([
    get(client, '/1.0/certificates', listOf(Certificate)),
    restrictedCertificate.list(client),
    readScriptlet(client),
    hasIdentities ? get(client, IDENTITIES, listOf(Identity)) : ok([]),
    hasIdentities ? get(client, GROUPS, listOf(GroupWithMembers)) : ok([]),
  ]);
  if (!certificates.ok) return certificates;
  if (!tokens.ok) return tokens;
  if (!scriptlet.ok) return scriptlet;
  if (!identities.ok) return identities;
  if (!groups.ok) return groups;
  return ok({
    certificates: certificates.value,
    identities: identities.value.filter(({ id }) =>
      certificates.value.every(({ fingerprint }) => fingerprint !== id),
    ),
    tokens: tokens.value,
    groups: groups.value,
    scriptlet: scriptlet.value,
  });
}
