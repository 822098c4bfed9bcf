import { z } from 'zod';
import {
  CLIENT_AUTH_METHODS,
  type ClientAuthMethod,
  OIDC_CALLBACK_PATH,
  OIDC_DEFAULTS,
  type OidcSettings,
} from '#core/auth/oidc/settings.ts';
import { readName } from '#core/domain/access/user-name.ts';
import * as environment from '../environment.ts';
import { type Files, readSecretFile } from '../files.ts';
import { type ConfigDiagnostics, quote, type ConfigLocation } from '../problems.ts';
import { type Section, withoutUnset } from '../section.ts';
import { isLoopback, type Parsed, invalid } from '../values.ts';
import { choice, listOf, names, optionalScalar, scalar, scalarOf } from './option.ts';

const SECRET_VARIABLE = 'ROLLCALL_OIDC_CLIENT_SECRET';

type SecretSources = { env: environment.Environment; files: Files };

const RoleOptions = z.strictObject({
  operator: names.default([]).describe('The values of rolesClaim that grant the operator role.'),
  viewer: names.default([]).describe('The values of rolesClaim that grant the viewer role.'),
});

export const OidcOptions = z.strictObject({
  issuer: scalarOf(parseIssuer).describe('Issuer URL of the provider.'),
  clientId: scalarOf(parseClientId).describe("Rollcall's client ID at the provider."),
  clientSecretFile: optionalScalar.describe('File that contains the client secret.'),
  tokenEndpointAuthMethod: choice(CLIENT_AUTH_METHODS, 'not a supported method')
    .optional()
    .describe('How Rollcall sends the client secret. Chosen automatically if unset.'),
  label: scalarOf(parseLabel).prefault(OIDC_DEFAULTS.label).describe('Provider name on the login button.'),
  scopes: listOf(parseScope, 'list openid, or remove the line')
    .prefault([...OIDC_DEFAULTS.scopes])
    .describe('The scopes to request. They must include openid.'),
  nameClaim: scalar.prefault(OIDC_DEFAULTS.nameClaim).describe('The claim that holds the display name.'),
  rolesClaim: scalar.prefault(OIDC_DEFAULTS.rolesClaim).describe('The claim that decides the role.'),
  roles: RoleOptions.describe('The claim values that grant each role. Other users cannot log in.'),
});
type OidcSection = Section<typeof OidcOptions>;

/** Returns null if the options are invalid, and reports why. */
export function readOidc(
  oidc: OidcSection,
  sources: SecretSources,
  publicUrl: string | null,
): OidcSettings | null {
  if (oidc.origin.value(['publicUrl']) === undefined) {
    const message = 'requires publicUrl, because the provider redirects users to it';
    oidc.problem(message, 'set publicUrl, such as https://rollcall.example.org');
  }
  const { issuer, clientId, roles, clientSecretFile: _path, ...values } = oidc.values();
  const clientSecret = readSecret(sources, oidc);
  checkAuthMethod(values.tokenEndpointAuthMethod, sources, oidc);
  if (!values.scopes.includes('openid'))
    oidc.problem('must include openid, which identifies the user', 'add openid', 'scopes');
  const written = oidc.section(RoleOptions, 'roles');
  if (written !== undefined && !written.has('operator') && !written.has('viewer'))
    written.problem('assigns no roles', 'list the claim values that grant the operator or viewer role');
  if (issuer === undefined || clientId === undefined || roles === undefined || publicUrl === null)
    return null;
  const redirectUri = publicUrl + OIDC_CALLBACK_PATH;
  return withoutUnset({ issuer, clientId, clientSecret, ...values, roles, redirectUri });
}

export function warnAboutUnusedSecret(env: environment.Environment, findings: ConfigDiagnostics): void {
  if (environment.read(env, SECRET_VARIABLE) === undefined) return;
  const remedy = 'set access.oidc in the configuration file, or unset the variable';
  findings.warning(environment.variable(SECRET_VARIABLE), 'has no effect without access.oidc', remedy);
}

function checkAuthMethod(
  method: ClientAuthMethod | undefined,
  { env }: SecretSources,
  oidc: OidcSection,
): void {
  if (method === undefined) return;
  const key = 'tokenEndpointAuthMethod';
  const hasSecret =
    oidc.has('clientSecretFile') || environment.readExactly(env, SECRET_VARIABLE) !== undefined;
  if (method === 'none' && hasSecret)
    oidc.problem('is none, but a client secret is set', 'remove this line or the secret', key);
  if (method !== 'none' && !hasSecret)
    oidc.problem('requires a client secret', `set clientSecretFile or ${SECRET_VARIABLE}`, key);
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

function parseClientId(text: string): Parsed<string> {
  return /^[\x20-\x7e]{1,256}$/.test(text)
    ? { ok: true, value: text }
    : invalid(`${quote(text)} is not a valid client ID`, 'copy it from the client settings at the provider');
}

function parseLabel(text: string): Parsed<string> {
  const label = readName(text);
  if (label !== null) return { ok: true, value: label };
  return invalid(`${quote(text)} is not a valid provider name`, 'use 1 to 64 visible characters');
}

function parseScope(text: string): Parsed<string> {
  return /^[\x21\x23-\x5b\x5d-\x7e]{1,128}$/.test(text)
    ? { ok: true, value: text }
    : invalid(`${quote(text)} is not a scope`, 'list each scope separately');
}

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
