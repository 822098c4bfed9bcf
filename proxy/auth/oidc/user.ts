import { type Result, err, ok } from '../../result.ts';
import type { Role } from '../../wire/session.ts';
import { readName } from '../../domain/user-name.ts';
import { claimIn } from './claim.ts';
import type { OidcSettings } from './settings.ts';

/** Claims about a user. Their origin is verified, but their content is untrusted. */
export type PersonClaims = { sub: string; [claim: string]: unknown };

export type Person = { name: string; role: Role };
/** `name` goes to the audit log and `reason` to the server log. */
export type NoPerson = { problem: 'no-role' | 'no-name'; name: string; reason: string };

export function personIn(
  claims: PersonClaims,
  { nameClaim, rolesClaim, roles }: OidcSettings,
): Result<Person, NoPerson> {
  const texts = [claimIn(claims, nameClaim), claims['email'], claims.sub].filter(
    (value) => typeof value === 'string',
  );
  const name = texts.map(readName).find((fit) => fit !== null) ?? null;
  if (name === null) {
    const reason = `none of the claims ${nameClaim}, email and sub is a valid user name`;
    return err({ problem: 'no-name', name: claims.sub, reason });
  }
  const theirs = valuesIn(claimIn(claims, rolesClaim));
  const role = (['operator', 'viewer'] as const).find((each) =>
    roles[each].some((value) => theirs.includes(value)),
  );
  return role === undefined
    ? err({ problem: 'no-role', name, reason: whyNoRole(claims, rolesClaim) })
    : ok({ name, role });
}

const MOST_NAMES = 20;

function whyNoRole(claims: PersonClaims, rolesClaim: string): string {
  // If the token would be too large, providers send a reference (OpenID Connect Core 1.0, 5.6.2) or a flag
  // instead.
  if (claimIn(claims, '_claim_names') !== undefined || claims['hasgroups'] !== undefined) {
    return (
      `the provider omitted ${rolesClaim} because the user is in too many groups: configure it to send only the groups ` +
      'assigned to Rollcall, or application roles, and set rolesClaim to that claim'
    );
  }
  if (claimIn(claims, rolesClaim) !== undefined)
    return `no value of ${rolesClaim} matches the configured roles`;
  const names = Object.keys(claims).slice(0, MOST_NAMES);
  return `the provider sent no ${rolesClaim} claim, only ${names.map((name) => name.slice(0, 60)).join(', ')}`;
}

const valuesIn = (claim: unknown): unknown[] => (Array.isArray(claim) ? claim : [claim]);

/** If a required claim is missing, the UserInfo endpoint may still provide it. */
export const tellsEnough = (claims: PersonClaims, { nameClaim, rolesClaim }: OidcSettings): boolean =>
  [nameClaim, rolesClaim].every((claim) => claimIn(claims, claim) !== undefined);

/**
 * Merges ID token and UserInfo claims. The token's name and roles take precedence, even if they are nested in
 * a claim that both sources contain.
 */
export function joined(
  token: PersonClaims,
  asked: PersonClaims,
  { nameClaim, rolesClaim }: OidcSettings,
): PersonClaims {
  const needed = [nameClaim, rolesClaim].map((claim) => {
    const inToken = claimIn(token, claim);
    return [claim, inToken === undefined ? claimIn(asked, claim) : inToken] as const;
  });
  return { ...asked, ...token, ...Object.fromEntries(needed) };
}
