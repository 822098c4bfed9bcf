// Runs the installer against a stub of `incus`. The system tests run it on real servers.

import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { scriptletInstaller } from './scriptlet-installer.ts';
import {
  type ScriptletOptions,
  hasCurrentRules,
  scriptletOwner,
  scriptletSource,
} from './scriptlet-source.ts';

const OWN = 'a'.repeat(64);
const OTHER = 'b'.repeat(64);
const entry = (fingerprint: string, projects: string[] = []) => ({
  fingerprint,
  type: 'client',
  restricted: true,
  projects,
});

/** Returns the exit code and the configuration keys that were set. */
function install(options: Partial<ScriptletOptions>, config: Record<string, string>, trusted = [OWN]) {
  const cwd = mkdtempSync(join(tmpdir(), 'rollcall-installer-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const cases = Object.entries(config).map(([key, value]) => `'config get ${key}') echo '${value}' ;;`);
  const stub = `incus() { case "$*" in
    query*) echo '${JSON.stringify(
      trusted.map((each) => `/1.0/certificates/${each}`),
      null,
      1,
    )}' ;;
    'config set'*) echo "SET \${3%%=*}" ;;
    ${cases.join('\n')}
  esac; }`;
  const script = scriptletInstaller({
    fingerprint: OWN,
    trustStore: [entry(OWN)],
    hasRouting: true,
    ...options,
  });
  const { status, stdout } = spawnSync('sh', ['-c', `${stub}\n${script}`], { cwd, encoding: 'utf8' });
  return { status, set: Array.from(stdout.matchAll(/^SET (.+)$/gm), ([, key]) => key) };
}

it('sets the scriptlet before it routes restricted certificates to it', () => {
  expect(install({}, {})).toEqual({
    status: 0,
    set: ['authorization.scriptlet', 'authorization.client.tls-restricted'],
  });
});

it.each<[string, Parameters<typeof install>]>([
  ['another scriptlet exists', [{}, { 'authorization.scriptlet': 'other' }]],
  ['restricted certificates use OpenFGA', [{}, { 'authorization.client.tls-restricted': 'openfga' }]],
  ['the default route denies them', [{}, { 'authorization.client.default': 'deny' }]],
  ['OIDC users are routed to the scriptlet', [{}, { 'authorization.client.oidc': 'scriptlet' }]],
  ['an older server uses OpenFGA', [{ hasRouting: false }, { 'openfga.api.url': 'https://fga' }]],
  ['it runs on another cluster', [{}, {}, [OTHER]]],
  ['the embedded trust store lacks a certificate', [{}, {}, [OWN, OTHER]]],
])('changes nothing if %s', (_title, args) => {
  expect(install(...args)).toEqual({ status: 1, set: [] });
});

const earlier = (fingerprint: string): string =>
  `${scriptletSource({ fingerprint, trustStore: [entry(OTHER, ['shop'])], hasRouting: false })}\n\nINHERITED = {}\nINHERITED["shop"] = ["image", ]`;

it.each([
  ['replaces its own earlier scriptlet', earlier(OWN), OWN, 0],
  ['replaces the scriptlet of a certificate that was renewed', earlier('c'.repeat(64)), 'c'.repeat(64), 0],
  ['keeps the scriptlet of another Rollcall', earlier(OTHER), OTHER, 1],
  ['keeps a scriptlet with edited rules', earlier(OWN).replace('return True', 'return False'), null, 1],
])('%s', (_title, current, owner, status) => {
  const options = { trustStore: [entry(OWN), entry(OTHER)] };
  expect(install(options, { 'authorization.scriptlet': current }, [OWN, OTHER]).status).toBe(status);
  expect(scriptletOwner(current)).toBe(owner);
});

const RELEASED = readFileSync(join(import.meta.dirname, 'testing/scriptlet-2.0.0.star'), 'utf8');
const routed = (source: string): string => source.replace('ALLOW_OIDC = True', 'ALLOW_OIDC = False');

it.each([
  ['updates the scriptlet of 2.0.0 with routing', routed(RELEASED), true, OWN, 0],
  ['updates it without routing', RELEASED, false, OWN, 0],
  ['updates it after the server has gained routing', RELEASED, true, OWN, 0],
  ['does not admit OIDC users whom an edit has denied', routed(RELEASED), false, OWN, 1],
  ['keeps it if its rules were edited', RELEASED.replace('return True', 'return False'), true, null, 1],
])('%s', (_title, current, hasRouting, owner, status) => {
  expect(install({ hasRouting }, { 'authorization.scriptlet': current }).status).toBe(status);
  expect([scriptletOwner(current), hasCurrentRules(current)]).toEqual([owner, false]);
});

// If this fails after a release, add the released rules to EARLIER_RULES, and change SCRIPTLET_MARKER if they grant less.
it('generates the rules that installations have', () => {
  const source = scriptletSource({ fingerprint: OWN, trustStore: [], hasRouting: false });
  expect(hasCurrentRules(source)).toBe(true);
  expect(createHash('sha256').update(source).digest('hex')).toBe(
    '20e6036bcd7fe549d8bfeee7b6dea7ddd5d817b8eeb57dd6dc263fc39eb359ca',
  );
});

it('escapes project names, so that they cannot end a string or the here-document', () => {
  const source = scriptletSource({
    fingerprint: OWN,
    trustStore: [entry(OTHER, ['a"\nSCRIPTLET\n$(x)'])],
    hasRouting: true,
  });
  expect(source).toContain(
    String.raw`["a\U00000022\U0000000aSCRIPTLET\U0000000a\U00000024\U00000028x\U00000029"]`,
  );
});

it('passes a project name with shell syntax as one word', () => {
  const trustStore = [entry(OWN), entry(OTHER, ["a'; exit 7; '$(exit 7)"])];
  expect(install({ trustStore }, {}).status).toBe(0);
});
