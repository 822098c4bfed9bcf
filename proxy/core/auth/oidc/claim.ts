/** Claims about a user. Their origin is verified, but their content is untrusted. */
export type UserClaims = { sub: string; [claim: string]: unknown };

/**
 * Looks up a claim by its full name first, because names can be URLs that contain dots. Otherwise treats the
 * name as a dotted path, such as Keycloak's `realm_access.roles`. Returns undefined if the claim is missing.
 */
export function getClaim(claims: UserClaims, name: string): unknown {
  if (Object.hasOwn(claims, name)) return claims[name];
  let found: unknown = claims;
  for (const step of name.split('.')) {
    if (!isObject(found) || !Object.hasOwn(found, step)) return undefined;
    found = found[step];
  }
  return found;
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
