/** Checks that the OIDC provider is reachable, matches the configured issuer, and supports the login flow. */

import type { OidcFailure } from '#core/auth/oidc/errors.ts';
import { createProvider } from '#core/auth/oidc/provider.ts';
import type { OidcSettings } from '#core/auth/oidc/settings.ts';
import { type Finding, reporterFor } from './finding.ts';
import { type MissingCapability, missingCapabilities } from './provider-capabilities.ts';

export async function examineProvider(
  settings: OidcSettings,
  now: () => number,
  deadlineMs: number,
): Promise<Finding[]> {
  const reporter = reporterFor(settings.issuer);
  const startedAtMs = performance.now();
  const described = await createProvider({ settings, deadlineMs, now }).describe();
  const answeredMs = Math.round(performance.now() - startedAtMs);
  if (!described.ok) {
    return [reporter.problem('provider', messageOf(described.error), remedyOf(described.error, settings))];
  }
  const missing = missingCapabilities(described.value, settings.issuer.startsWith('http:'));
  if (missing.length > 0)
    return missing.map((capability) =>
      reporter.problem('provider', ...describeMissing(capability, settings)),
    );
  return [reporter.ok('provider', `${settings.label} responds in ${answeredMs} ms`, { answeredMs })];
}

const discoveryUrl = ({ issuer }: OidcSettings): string =>
  `${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`;

const messageOf = ({ problem, reason }: OidcFailure): string =>
  problem === 'provider-away'
    ? `login will fail because the provider did not return a valid response: ${reason}`
    : `login will fail: ${reason}`;

const remedyOf = ({ problem }: OidcFailure, settings: OidcSettings): string =>
  problem === 'provider-away'
    ? `fetch ${discoveryUrl(settings)} from this machine; for a private CA, set NODE_EXTRA_CA_CERTS`
    : 'compare access.oidc.issuer with the issuer in the provider discovery document';

function describeMissing(
  { kind, field }: MissingCapability,
  settings: OidcSettings,
): [what: string, remedy: string] {
  const impact = 'login will fail';
  switch (kind) {
    case 'endpoint':
      return [
        `${impact}: the discovery document has no valid ${field}`,
        `see ${discoveryUrl(settings)}: it must list this URL, using https if the issuer does`,
      ];
    case 'code-flow':
      return [
        `${impact}: ${field} does not include the authorization code flow`,
        'turn on the authorization code flow (the standard flow) at the provider',
      ];
    case 'pkce':
      return [
        `${impact}: ${field} does not include PKCE with S256`,
        'allow S256 at the provider: Rollcall always uses it',
      ];
  }
}
