/** The permissions of Rollcall's client certificate. */

import * as z from 'zod/mini';

/**
 * A `restricted` certificate can read cluster information and access the listed `projects`. An `identity`
 * gets its permissions from its `groups` (LXD fine-grained authorization). Lists that do not apply are empty.
 * Read from `GET /1.0/auth/identities/current` if the server has the API extension `access_management_tls`,
 * otherwise from `GET /1.0/certificates/{fingerprint}`.
 */
export const Grant = z.object({
  kind: z.enum(['restricted', 'unrestricted', 'identity']),
  projects: z.array(z.string()),
  groups: z.array(z.string()),
  /**
   * What follows `tls/` in an `lxc auth identity` command: the name, or the fingerprint if the name has special
   * characters. Set for every `kind` on a server with identities.
   */
  identity: z.exactOptional(z.string()),
  /** Set if an Incus authorization scriptlet lets this `restricted` certificate view every project. */
  scriptlet: z.exactOptional(z.literal(true)),
  /** Set if that scriptlet also lets it view custom volumes. */
  viewsVolumes: z.exactOptional(z.literal(true)),
  /** Set if that scriptlet is outdated, to what the current one would show on this server. */
  scriptletLacks: z.exactOptional(z.array(z.enum(['operations', 'user-keys', 'volumes']))),
});
export type Grant = z.infer<typeof Grant>;
