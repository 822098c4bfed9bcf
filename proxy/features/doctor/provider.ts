/** Checks that the OIDC provider is reachable, matches the configured issuer, and supports the login flow. */
import { createProvider } from '../../auth/oidc/provider.ts';
import type { OidcSettings } from '../../auth/oidc/settings.ts';
import type { Trouble } from '../../auth/oidc/errors.ts';
import { type Finding, about } from './finding.ts';
import { type Lack, lacksOf } from './provider-lacks.ts';

export async function examineProvider(
  settings: OidcSettings,
  now: () => number,
  deadlineMs: number,
): Promise<Finding[]> {
  const here = about(settings.issuer);
  const begunAtMs = performance.now();
  const described = await createProvider({ settings, deadlineMs, now }).describe();
  const answeredMs = Math.round(performance.now() - begunAtMs);
  if (!described.ok) {
    return [here.problem('provider', whatOf(described.error), remedyOf(described.error, settings))];
  }
  const lacks = lacksOf(described.value, settings.issuer.startsWith('http:'));
  if (lacks.length > 0) return lacks.map((lack) => here.problem('provider', ...inWords(lack, settings)));
  return [here.ok('provider', `${settings.label} responds in ${answeredMs} ms`, { answeredMs })];
}

const descriptionOf = ({ issuer }: OidcSettings): string =>
  `${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`;

const whatOf = ({ problem, reason }: Trouble): string =>
  problem === 'provider-away'
    ? `login will fail because the provider did not return a valid response: ${reason}`
    : `login will fail: ${reason}`;

const remedyOf = ({ problem }: Trouble, settings: OidcSettings): string =>
  problem === 'provider-away'
    ? `fetch ${descriptionOf(settings)} from this machine; for a private CA, set NODE_EXTRA_CA_CERTS`
    : 'compare access.oidc.issuer with the issuer in the provider discovery document';

function inWords({ kind, field }: Lack, settings: OidcSettings): [what: string, remedy: string] {
  const nobody = 'login will fail';
  switch (kind) {
    case 'endpoint':
      return [
        `${nobody}: the discovery document has no valid ${field}`,
        `see ${descriptionOf(settings)}: it must list this URL, using https if the issuer does`,
      ];
    case 'code-flow':
      return [
        `${nobody}: ${field} does not include the authorization code flow`,
        'turn on the authorization code flow (the standard flow) at the provider',
      ];
    case 'pkce':
      return [
        `${nobody}: ${field} does not include PKCE with S256`,
        'allow S256 at the provider: Rollcall always uses it',
      ];
  }
}
