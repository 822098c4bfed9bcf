import {
  CLIENT_AUTH_METHODS,
  type ClientAuthMethod,
  OIDC_CALLBACK_PATH,
  OIDC_DEFAULTS,
  type OidcSettings,
} from '../auth/oidc/settings.ts';
import { readName } from '../domain/access/user-name.ts';
import * as environment from './environment.ts';
import type { Settings } from './file-schema.ts';
import { type Files, readSecretFile } from './files.ts';
import { type ConfigDiagnostics, quote, type ConfigLocation } from './problems.ts';
import type { Section } from './section.ts';
import { parseString, isLoopback, oneOf, type Parsed, invalid } from './values.ts';

const SECRET_VARIABLE = 'ROLLCALL_OIDC_CLIENT_SECRET';

type SecretSources = { env: environment.Environment; files: Files };
type OidcSection = Section<NonNullable<NonNullable<Settings['access']>['oidc']>>;

/** Returns null if `access.oidc` is absent or invalid. Errors are reported on the section. */
export function readOidc(
  settings: Section<Settings>,
  sources: SecretSources,
  publicUrl: string | null,
): OidcSettings | null {
  const oidc = settings.section('access')?.section('oidc');
  if (oidc === undefined) return null;
  if (!settings.has('publicUrl')) {
    const message = 'requires publicUrl, because the provider redirects users to it';
    oidc.problem(message, 'set publicUrl, such as https://rollcall.example.org');
  }
  const issuer = oidc.read('issuer', parseIssuer);
  const clientId = oidc.read('clientId', parseClientId);
  const label = oidc.read('label', parseLabel) ?? OIDC_DEFAULTS.label;
  const clientSecret = readSecret(sources, oidc);
  const tokenEndpointAuthMethod = readAuthMethod(sources, oidc);
  const scopes = oidc.has('scopes') ? oidc.list('scopes', parseScope) : OIDC_DEFAULTS.scopes;
  if (!scopes.includes('openid'))
    oidc.problem('must include openid, which identifies the user', 'add openid', 'scopes');
  const roles = oidc.section('roles');
  if (roles !== undefined && !roles.has('operator') && !roles.has('viewer')) {
    const remedy = 'list the claim values that grant the operator or viewer role';
    roles.problem('assigns no roles', remedy);
  }
  if (issuer === undefined || clientId === undefined || publicUrl === null) return null;
  return {
    issuer,
    clientId,
    clientSecret,
    ...(tokenEndpointAuthMethod !== undefined && { tokenEndpointAuthMethod }),
    label,
    scopes,
    nameClaim: oidc.text('nameClaim') ?? OIDC_DEFAULTS.nameClaim,
    rolesClaim: oidc.text('rolesClaim') ?? OIDC_DEFAULTS.rolesClaim,
    roles: {
      operator: roles?.list('operator', parseString) ?? [],
      viewer: roles?.list('viewer', parseString) ?? [],
    },
    redirectUri: publicUrl + OIDC_CALLBACK_PATH,
  };
}

export function warnAboutUnusedSecret(env: environment.Environment, findings: ConfigDiagnostics): void {
  if (environment.read(env, SECRET_VARIABLE) === undefined) return;
  const remedy = 'set access.oidc in the configuration file, or unset the variable';
  findings.warning(environment.variable(SECRET_VARIABLE), 'has no effect without access.oidc', remedy);
}

function readAuthMethod({ env }: SecretSources, oidc: OidcSection): ClientAuthMethod | undefined {
  const key = 'tokenEndpointAuthMethod';
  const method = oidc.read(key, oneOf(CLIENT_AUTH_METHODS, 'not a supported method'));
  if (method === undefined) return undefined;
  const hasSecret =
    oidc.has('clientSecretFile') || environment.readExactly(env, SECRET_VARIABLE) !== undefined;
  if (method === 'none' && hasSecret)
    oidc.problem('is none, but a client secret is set', 'remove this line or the secret', key);
  if (method !== 'none' && !hasSecret)
    oidc.problem('requires a client secret', `set clientSecretFile or ${SECRET_VARIABLE}`, key);
  return method;
}

function parseIssuer(text: string): Parsed<string> {
  const remedy = 'use the issuer URL of the provider, such as https://sso.example.org/realms/main';
  const url = /^https?:\/\//i.test(text) ? URL.parse(text) : null;
  if (url === null) return invalid(`${quote(text)} is not an https URL`, remedy);
  if (url.username !== '' || url.password !== '' || /[?#]/.test(text))
    return invalid(`${quote(text)} must not contain credentials, a query or a fragment`, remedy);
  if (url.pathname.includes('/.well-known/')) {
    const message = `${quote(text)} is the discovery URL, not the issuer`;
    return invalid(message, 'remove /.well-known and everything after it');
  }
  const host = url.hostname.replace(/^\[(.*)\]$/, '$1');
  const message = `${quote(text)} does not use https, so an attacker on the network could log in as any user`;
  return url.protocol === 'http:' && !isLoopback(host)
    ? invalid(message, 'use the https URL of the provider')
    : { ok: true, value: text };
}

const parseClientId = (text: string): Parsed<string> =>
  /^[\x20-\x7e]{1,256}$/.test(text)
    ? { ok: true, value: text }
    : invalid(`${quote(text)} is not a valid client ID`, 'copy it from the client settings at the provider');

function parseLabel(text: string): Parsed<string> {
  const label = readName(text);
  if (label !== null) return { ok: true, value: label };
  return invalid(`${quote(text)} is not a valid provider name`, 'use 1 to 64 visible characters');
}

const parseScope = (text: string): Parsed<string> =>
  /^[\x21\x23-\x5b\x5d-\x7e]{1,128}$/.test(text)
    ? { ok: true, value: text }
    : invalid(`${quote(text)} is not a scope`, 'list each scope separately');

/** Returns null for a public client, which has no secret. Errors never include the secret. */
function readSecret({ env, files }: SecretSources, oidc: OidcSection): string | null {
  const { findings } = oidc;
  const fromEnv = environment.readExactly(env, SECRET_VARIABLE);
  if (fromEnv !== undefined) return parseSecret(fromEnv, environment.variable(SECRET_VARIABLE), findings);
  const secretFile = oidc.path('clientSecretFile');
  if (secretFile === undefined) return null;
  const secret = readSecretFile(secretFile, 'secret', files, findings);
  return secret === null ? null : parseSecret(secret, secretFile.spot, findings);
}

function parseSecret(text: string, spot: ConfigLocation, findings: ConfigDiagnostics): string | null {
  const secret = text.trim();
  if (/^[\x20-\x7e]{1,1024}$/.test(secret)) return secret;
  const message = secret === '' ? 'is empty' : 'is not a valid client secret: it must be one line of ASCII';
  findings.problem(spot, message, 'copy it from the client settings at the provider');
  return null;
}
