import * as z from 'zod/mini';

/** A viewer has read access. An operator can also write notes and see information about other users. */
export const Role = z.enum(['viewer', 'operator']);
export type Role = z.infer<typeof Role>;

/** `open` means that login is disabled. `token` is an API token. */
export const AuthMethod = z.enum(['open', 'account', 'oidc', 'header', 'display', 'token']);
export type AuthMethod = z.infer<typeof AuthMethod>;

/** The authenticated client. `name` is null for an anonymous user. */
export const SessionViewer = z.object({
  name: z.nullable(z.string()),
  role: Role,
  by: AuthMethod,
  /** Set for an operator of only some clusters, who cannot create a token, link or silence for all. */
  isLimited: z.exactOptional(z.literal(true)),
});
export type SessionViewer = z.infer<typeof SessionViewer>;
