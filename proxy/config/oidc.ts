/** The provider of OpenID Connect by which people log in. */
import { OIDC_CALLBACK_PATH, OIDC_DEFAULTS, type OidcSettings } from '../auth/oidc/settings.ts';
import { readName } from '../domain/user-name.ts';
import * as environment from './environment.ts';
import type { Settings } from './file-schema.ts';
import { type Files, readSecretFile } from './files.ts';
import { type Findings, quote, type Spot } from './problems.ts';
import type { Section } from './section.ts';
import { asItIs, isLoopback, type Parsed, wrong } from './values.ts';

const SECRET_VARIABLE = 'ROLLCALL_OIDC_CLIENT_SECRET';

type Around = { env: environment.Environment; files: Files };
type Written = Section<NonNullable<NonNullable<Settings['access']>['oidc']>>;

/** What `access.oidc` says; `null` when it says nothing, or nothing that can be used, and then the findings say why. */
export function readOidc(
  settings: Section<Settings>,
  around: Around,
  publicUrl: string | null,
): OidcSettings | null {
  const oidc = settings.section('access')?.section('oidc');
  if (oidc === undefined) return null;
  if (!settings.has('publicUrl')) {
    const what = 'needs publicUrl: the provider sends browsers back there';
    oidc.problem(what, 'set publicUrl, such as https://rollcall.example.org');
  }
  const issuer = oidc.read('issuer', parseIssuer);
  const clientId = oidc.read('clientId', parseClientId);
  const label = oidc.read('label', parseLabel) ?? OIDC_DEFAULTS.label;
  const clientSecret = readSecret(around, oidc);
  const scopes = oidc.has('scopes') ? oidc.list('scopes', parseScope) : OIDC_DEFAULTS.scopes;
  if (!scopes.includes('openid'))
    oidc.problem('lacks openid, which is needed for names', 'add openid', 'scopes');
  const roles = oidc.section('roles');
  if (roles !== undefined && !roles.has('operator') && !roles.has('viewer')) {
    const remedy = 'list the values of the claim that give the role operator or viewer';
    roles.problem('gives nobody a role', remedy);
  }
  if (issuer === undefined || clientId === undefined || publicUrl === null) return null;
  return {
    issuer,
    clientId,
    clientSecret,
    label,
    scopes,
    nameClaim: oidc.text('nameClaim') ?? OIDC_DEFAULTS.nameClaim,
    rolesClaim: oidc.text('rolesClaim') ?? OIDC_DEFAULTS.rolesClaim,
    roles: { operator: roles?.list('operator', asItIs) ?? [], viewer: roles?.list('viewer', asItIs) ?? [] },
    redirectUri: publicUrl + OIDC_CALLBACK_PATH,
  };
}

/** It was meant for something: without a provider nobody can log in by it. */
export function warnOfUnusedSecret(env: environment.Environment, findings: Findings): void {
  if (environment.read(env, SECRET_VARIABLE) === undefined) return;
  const remedy = 'set access.oidc in the settings file, or unset it';
  findings.warning(environment.variable(SECRET_VARIABLE), 'has no effect without access.oidc', remedy);
}

function parseIssuer(text: string): Parsed<string> {
  const remedy = 'give it as the provider names itself, such as https://sso.example.org/realms/main';
  const url = /^https?:\/\//i.test(text) ? URL.parse(text) : null;
  if (url === null) return wrong(`${quote(text)} is not a https URL`, remedy);
  if (url.username !== '' || url.password !== '' || /[?#]/.test(text))
    return wrong(`${quote(text)} has more in it than scheme, host, port and path`, remedy);
  if (url.pathname.includes('/.well-known/')) {
    const what = `${quote(text)} is where the provider describes itself`;
    return wrong(what, 'leave out /.well-known and what follows');
  }
  const host = url.hostname.replace(/^\[(.*)\]$/, '$1');
  const what = `${quote(text)} is not https, so that anybody on the way could log in as anybody`;
  return url.protocol === 'http:' && !isLoopback(host)
    ? wrong(what, 'give the https address of the provider')
    : { ok: true, value: text };
}

const parseClientId = (text: string): Parsed<string> =>
  /^[\x20-\x7e]{1,256}$/.test(text)
    ? { ok: true, value: text }
    : wrong(
        `${quote(text)} can't be the id of a client`,
        'copy it from what the provider says of this client',
      );

function parseLabel(text: string): Parsed<string> {
  const label = readName(text);
  if (label !== null) return { ok: true, value: label };
  return wrong(`${quote(text)} can't be the name of the provider`, 'use 1 to 64 visible characters');
}

const parseScope = (text: string): Parsed<string> =>
  /^[\x21\x23-\x5b\x5d-\x7e]{1,128}$/.test(text)
    ? { ok: true, value: text }
    : wrong(`${quote(text)} is not a scope`, 'list each scope by itself');

/** Null: of a public client. What is read is never repeated. */
function readSecret({ env, files }: Around, oidc: Written): string | null {
  const { findings } = oidc;
  const fromEnv = environment.readExactly(env, SECRET_VARIABLE);
  if (fromEnv !== undefined) return parseSecret(fromEnv, environment.variable(SECRET_VARIABLE), findings);
  const written = oidc.path('clientSecretFile');
  if (written === undefined) return null;
  const secret = readSecretFile(written, 'secret', files, findings);
  return secret === null ? null : parseSecret(secret, written.spot, findings);
}

function parseSecret(text: string, spot: Spot, findings: Findings): string | null {
  const secret = text.trim();
  if (/^[\x20-\x7e]{1,1024}$/.test(secret)) return secret;
  const what = secret === '' ? 'is empty' : 'is not the secret of a client: it has to be one line of ASCII';
  findings.problem(spot, what, 'copy it from what the provider says of this client');
  return null;
}
