import type { Role } from '#core/wire/session.ts';

export const CLIENT_AUTH_METHODS = ['client_secret_basic', 'client_secret_post', 'none'] as const;
export type ClientAuthMethod = (typeof CLIENT_AUTH_METHODS)[number];

export type OidcSettings = {
  /** Must match the issuer in the provider's discovery document. */
  issuer: string;
  /** The provider's name on the login page. */
  label: string;
  clientId: string;
  /** Null for a public client, which relies only on PKCE. Never log this value. */
  clientSecret: string | null;
  /** If unset, the method is chosen from the provider's discovery document. */
  tokenEndpointAuthMethod?: ClientAuthMethod;
  /** Always includes `openid`. */
  scopes: readonly string[];
  /** `nameClaim` and `rolesClaim` can be dotted paths, such as `realm_access.roles`. */
  nameClaim: string;
  rolesClaim: string;
  /** The values of `rolesClaim` that grant each role. */
  roles: Readonly<Record<Role, readonly string[]>>;
  redirectUri: string;
};

export const OIDC_DEFAULTS = {
  label: 'single sign-on',
  scopes: ['openid', 'profile', 'email'],
  nameClaim: 'preferred_username',
  rolesClaim: 'groups',
} as const;

export const OIDC_PATH = '/api/login/oidc';
export const OIDC_CALLBACK_PATH = `${OIDC_PATH}/callback`;
/** How long the user has to complete the login at the provider. */
export const PENDING_MS = 10 * 60_000;
