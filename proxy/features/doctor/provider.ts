/** The provider by which people log in: whether it can be asked, is the one that the settings name, and has what a log-in needs. */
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
  return [here.ok('provider', `${settings.label} answers in ${answeredMs} ms`, { answeredMs })];
}

const descriptionOf = ({ issuer }: OidcSettings): string =>
  `${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`;

const whatOf = ({ problem, reason }: Trouble): string =>
  problem === 'provider-away'
    ? `its answer is not that of a provider, so nobody can log in with it: ${reason}`
    : `nobody can log in with it: ${reason}`;

const remedyOf = ({ problem }: Trouble, settings: OidcSettings): string =>
  problem === 'provider-away'
    ? `see what this machine gets from ${descriptionOf(settings)}; a certificate of your own authority needs NODE_EXTRA_CA_CERTS`
    : 'compare access.oidc.issuer with what the provider calls itself (issuer) in its description';

/** What was found, and what to do. */
function inWords({ kind, field }: Lack, settings: OidcSettings): [what: string, remedy: string] {
  const nobody = 'nobody can log in with it';
  switch (kind) {
    case 'endpoint':
      return [
        `${nobody}: its description has no ${field} that can be used`,
        `see ${descriptionOf(settings)}: it has to be named there, by https where the issuer is https`,
      ];
    case 'code-flow':
      return [
        `${nobody}: by its ${field} it has no authorization code flow`,
        'turn on the authorization code flow (the standard flow) at the provider',
      ];
    case 'pkce':
      return [
        `${nobody}: by its ${field} it does not take PKCE with S256`,
        'allow S256 at the provider: Rollcall always uses it',
      ];
  }
}
