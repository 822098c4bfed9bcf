/** The permissions of Rollcall's client certificate. */
import * as z from 'zod/mini';

/**
 * A `restricted` certificate can read the cluster and access `projects`. An `identity` has the permissions of
 * its `groups` under LXD's fine-grained authorization. Lists that do not apply are empty. Source: `GET
 * /1.0/auth/identities/current` (`access_management_tls`), otherwise `GET /1.0/certificates/{fingerprint}`.
 */
export const Grant = z.object({
  kind: z.enum(['restricted', 'unrestricted', 'identity']),
  projects: z.array(z.string()),
  groups: z.array(z.string()),
});
export type Grant = z.infer<typeof Grant>;
