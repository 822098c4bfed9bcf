import { readName } from '#core/domain/access/user-name.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Role } from '#core/wire/session.ts';
import { type UserClaims, getClaim } from './claim.ts';
import type { OidcSettings } from './settings.ts';

export type OidcUser = { name: string; role: Role };
/** `name` goes to the audit log and `reason` to the server log. */
export type OidcUserError = { problem: 'no-role' | 'no-name'; name: string; reason: string };

/**
 * Most providers, including Google and Keycloak, send `email_verified`, and some send it as a string.
 * Microsoft Entra ID sends the optional claim `xms_edov` (email domain owner verified) instead.
 */
function hasVerifiedEmail(claims: UserClaims): boolean {
  const flag = claims['email_verified'] ?? claims['xms_edov'];
  return claims['email'] !== undefined && (flag === true || flag === 'true' || flag === '1');
}

/** Many providers let users enter any address, so an unverified one must not name a user or grant a role. */
function withoutUnverifiedEmail(claims: UserClaims): UserClaims {
  const { email: _email, ...others } = claims;
  return hasVerifiedEmail(claims) ? claims : others;
}

const UNVERIFIED_EMAIL =
  'the email claim is ignored because neither email_verified nor xms_edov is true: verify the address at the provider, or for Microsoft Entra ID add the optional claim xms_edov';

export function userFromClaims(
  received: UserClaims,
  { nameClaim, rolesClaim, roles }: OidcSettings,
): Result<OidcUser, OidcUserError> {
  const claims = withoutUnverifiedEmail(received);
  const texts = [getClaim(claims, nameClaim), claims['email'], claims.sub].filter(
    (value) => typeof value === 'string',
  );
  const name = texts.map(readName).find((fit) => fit !== null) ?? null;
  if (name === null) {
    const reason = `none of the claims ${nameClaim}, email and sub is a valid user name`;
    return err({ problem: 'no-name', name: claims.sub, reason });
  }
  const userValues = toArray(getClaim(claims, rolesClaim));
  const role = (['operator', 'viewer'] as const).find((each) =>
    roles[each].some((value) => userValues.includes(value)),
  );
  if (role !== undefined) return ok({ name, role });
  const isIgnored = rolesClaim === 'email' && claims['email'] !== received['email'];
  const reason = isIgnored ? UNVERIFIED_EMAIL : explainMissingRole(claims, rolesClaim);
  return err({ problem: 'no-role', name, reason });
}

const MAX_LOGGED_CLAIMS = 20;

function explainMissingRole(claims: UserClaims, rolesClaim: string): string {
  // If the groups would make the token too large, providers replace them with a reference (OpenID Connect
  // Core 1.0, 5.6.2) or a flag.
  if (getClaim(claims, '_claim_names') !== undefined || claims['hasgroups'] !== undefined) {
    return (
      `the provider omitted ${rolesClaim} because the user is in too many groups: configure it to send only the groups ` +
      'assigned to Rollcall, or application roles, and set rolesClaim to that claim'
    );
  }
  if (getClaim(claims, rolesClaim) !== undefined)
    return `no value of ${rolesClaim} matches the configured roles`;
  const names = Object.keys(claims).slice(0, MAX_LOGGED_CLAIMS);
  return `the provider sent no ${rolesClaim} claim, only ${names.map((name) => name.slice(0, 60)).join(', ')}`;
}

const toArray = (claim: unknown): unknown[] => (Array.isArray(claim) ? claim : [claim]);

/** Whether the name and roles claims are present. If not, the UserInfo endpoint may still provide them. */
export const hasRequiredClaims = (claims: UserClaims, { nameClaim, rolesClaim }: OidcSettings): boolean =>
  [nameClaim, rolesClaim].every((claim) => getClaim(withoutUnverifiedEmail(claims), claim) !== undefined);

/**
 * Merges ID token and UserInfo claims. The token's name and roles take precedence, even if they are nested in
 * a claim that both sources contain.
 */
export function mergeClaims(
  token: UserClaims,
  userInfo: UserClaims,
  { nameClaim, rolesClaim }: OidcSettings,
): UserClaims {
  const needed = [nameClaim, rolesClaim].map((claim) => {
    const inToken = getClaim(token, claim);
    return [claim, inToken === undefined ? getClaim(userInfo, claim) : inToken] as const;
  });
  // The address and its verification must come from the same source, because the addresses can differ.
  const source = [token, userInfo].find(hasVerifiedEmail);
  const email = {
    email: (source ?? { ...userInfo, ...token })['email'],
    email_verified: source !== undefined,
  };
  return { ...userInfo, ...token, ...Object.fromEntries(needed), ...(email.email !== undefined && email) };
}
