// Tests the checks of the HTTPS certificate and the OIDC provider.

import { chmod } from 'node:fs/promises';
import fastify from 'fastify';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { startHostileProvider } from '#core/auth/oidc/testing/hostile-provider.ts';
import { startRealProvider } from '#core/auth/oidc/testing/real-provider.ts';
import { makePair } from '#core/config/testing/certificates.ts';
import { startSilentServer } from '#core/lxd/testing/servers.ts';
import { listen } from '#testing/app.ts';
import {
  type TestInstallation,
  findingsAtLevel,
  createInstallation,
  messagesOf,
} from './testing/installation.ts';

const DAY_MS = 86_400_000;

let ward: TestInstallation;
beforeEach(async () => {
  ward = await createInstallation();
});
afterEach(() => ward.dispose());

/** Starts a server that returns this response for every path. */
async function startServer(status: number, body: string): Promise<string> {
  const app = fastify({ forceCloseConnections: true });
  app.get('/*', (_request, reply) => reply.code(status).type('application/json').send(body));
  onTestFinished(() => app.close());
  return `http://127.0.0.1:${await listen(app)}`;
}

/** Returns an address with a closed port. */
async function freedAddress(): Promise<string> {
  const app = fastify();
  const port = await listen(app);
  await app.close();
  return `http://127.0.0.1:${port}`;
}

const writeOidc = (issuer: string): Promise<void> =>
  ward.write(
    'rollcall.yaml',
    [
      'publicUrl: https://board.example.org',
      'access:',
      '  oidc:',
      `    issuer: ${issuer}`,
      '    label: Acme',
      '    clientId: rollcall',
      '    roles: { viewer: [staff] }',
      '',
    ].join('\n'),
  );

describe('the OIDC provider check', () => {
  test('passes for a valid discovery document', async () => {
    for (const level of ['info', 'warn'] as const) vi.spyOn(console, level).mockReturnValue();
    const provider = await startRealProvider({
      people: {},
      redirectUri: 'https://board.example.org/api/login/oidc/callback',
      clientId: 'rollcall',
      clientSecret: null,
    });
    onTestFinished(() => provider.close());
    await writeOidc(provider.issuer);
    const findings = await ward.examine();
    expect(messagesOf(findings, 'provider')).toEqual([
      expect.stringMatching(new RegExp(`^ok ${provider.issuer}: Acme responds in \\d+ ms$`)),
    ]);
    expect(findings.find(({ check }) => check === 'provider')?.figures['answeredMs']).toBeGreaterThan(0);
    // A different host name means a different issuer, whose users must not be trusted.
    const other = provider.issuer.replace('127.0.0.1', 'localhost');
    await writeOidc(other);
    expect(messagesOf(await ward.examine(), 'provider')).toEqual([
      `problem ${other}: login will fail: the reported issuer differs from the configured issuer`,
    ]);
  });

  test.each([
    [
      404,
      '{}',
      'login will fail because the provider did not return a valid response: an unexpected HTTP status',
    ],
    [
      200,
      '<h1>',
      'login will fail because the provider did not return a valid response: the response is not JSON',
    ],
  ])('reports an invalid discovery response (%#)', async (status, body, what) => {
    const issuer = await startServer(status, body);
    await writeOidc(issuer);
    const findings = await ward.examine();
    expect(messagesOf(findings, 'provider')).toEqual([`problem ${issuer}: ${what}`]);
    expect(findings.find(({ check }) => check === 'provider')?.remedy).toContain(
      `${issuer}/.well-known/openid-configuration`,
    );
  });

  test('reports missing login capabilities', async () => {
    const provider = await startHostileProvider('rollcall', 'secret');
    onTestFinished(() => provider.close());
    await writeOidc(provider.issuer);
    const what = async (metadata: Record<string, unknown>) => {
      provider.bent.metadata = metadata;
      return (await ward.examine())
        .filter(({ check }) => check === 'provider')
        .map((finding) => `${finding.finding}: ${finding.what}; ${finding.remedy}`);
    };
    expect(await what({})).toEqual([expect.stringMatching(/^ok: /)]);
    expect(
      await what({
        token_endpoint: undefined,
        response_types_supported: ['id_token'],
        code_challenge_methods_supported: ['plain'],
      }),
    ).toEqual([
      `problem: login will fail: the discovery document has no valid token_endpoint; see ${provider.issuer}/.well-known/openid-configuration: it must list this URL, using https if the issuer does`,
      'problem: login will fail: response_types_supported does not include the authorization code flow; turn on the authorization code flow (the standard flow) at the provider',
      'problem: login will fail: code_challenge_methods_supported does not include PKCE with S256; allow S256 at the provider: Rollcall always uses it',
    ]);
    // Doctor only fetches the discovery document. It does not start a login or send a code or secret.
    expect(new Set(provider.asked.map(({ path, body }) => path + body))).toEqual(
      new Set(['/.well-known/openid-configuration']),
    );
  });

  test('reports a timeout', async () => {
    const issuer = (await startSilentServer()).replace('https:', 'http:');
    await writeOidc(issuer);
    expect(messagesOf(await ward.examine({ providerMs: 50 }), 'provider', 'time')).toEqual([
      `problem ${issuer}: login will fail because the provider did not return a valid response: the request timed out`,
    ]);
  });

  test('reports a refused connection', async () => {
    const gone = await freedAddress();
    await writeOidc(gone);
    expect(messagesOf(await ward.examine(), 'provider')).toEqual([
      `problem ${gone}: login will fail because the provider did not return a valid response: ECONNREFUSED`,
    ]);
  });

  test('is skipped if no provider is configured', async () => {
    await ward.write('rollcall.yaml', 'publicUrl: https://board.example.org\n');
    expect(messagesOf(await ward.examine(), 'provider', 'https-certificate')).toEqual([]);
  });
});

describe('the HTTPS certificate check', () => {
  const writeTls = async (untilMs: number, more = ''): Promise<void> => {
    const { cert, key } = await makePair('board', new Date(untilMs - 800 * DAY_MS), new Date(untilMs), [
      'board.example.org',
    ]);
    await ward.write('own.crt', cert);
    await ward.write('own.key', key);
    await ward.write('rollcall.yaml', `${more}tls: { cert: own.crt, key: own.key }\n`);
  };

  test('reports the expiration date of a valid certificate', async () => {
    const untilMs = Math.floor(Date.now() / DAY_MS + 400) * DAY_MS;
    await writeTls(untilMs);
    const findings = await ward.examine();
    expect(messagesOf(findings, 'https-certificate')).toEqual([
      `ok ${ward.path('own.crt')}: the HTTPS certificate is valid until ${new Date(untilMs).toISOString().slice(0, 10)}, for board.example.org`,
    ]);
    expect(findings.find(({ check }) => check === 'https-certificate')?.figures).toEqual({
      notAfterMs: untilMs,
    });
  });

  test('warns once about a certificate that expires soon', async () => {
    await writeTls(Date.now() + 3.5 * DAY_MS);
    const findings = await ward.examine();
    expect(messagesOf(findings, 'https-certificate')).toEqual([]);
    expect(messagesOf(findings, 'settings')).toContainEqual(
      expect.stringMatching(/^warning rollcall.yaml.*in 3 days$/),
    );
  });

  test.each([
    [0o600, 'ok own.key: only its owner can read the key, and it matches the certificate'],
    [0o640, 'ok own.key: only its owner and a group can read the key, and it matches the certificate'],
  ])('accepts a key with mode %o', async (mode, what) => {
    await writeTls(Date.now() + 400 * DAY_MS);
    await chmod(ward.path('own.key'), mode);
    const findings = await ward.examine();
    expect(messagesOf(findings, 'files')).toEqual([what.replace('own.key', ward.path('own.key'))]);
    expect(findingsAtLevel(findings, 'warning', 'problem')).toEqual([]);
  });

  test('warns once each about a world-readable key and a world-writable certificate', async () => {
    await writeTls(Date.now() + 400 * DAY_MS);
    await chmod(ward.path('own.key'), 0o644);
    await chmod(ward.path('own.crt'), 0o666);
    const findings = await ward.examine();
    expect(messagesOf(findings, 'files')).toEqual([
      `warning ${ward.path('own.crt')}: writable by other users (mode 0666)`,
    ]);
    expect(messagesOf(findings, 'settings')).toContainEqual(
      expect.stringMatching(/^warning rollcall\.yaml.* tls\.key: the key can be read by others/),
    );
  });

  test('warns if the publicUrl host is not covered', async () => {
    await writeTls(Date.now() + 400 * DAY_MS, 'publicUrl: https://other.example.org\n');
    expect(messagesOf(await ward.examine(), 'settings')).toContainEqual(
      expect.stringMatching(/^warning rollcall\.yaml.* tls\.cert: does not cover "other\.example\.org"/),
    );
  });

  test('runs despite other configuration errors, and reports a mismatched key as one', async () => {
    await writeTls(Date.now() + 400 * DAY_MS, 'intervals: { probe: 1 }\n');
    expect(messagesOf(await ward.examine(), 'https-certificate')).toEqual([expect.stringMatching(/^ok /)]);
    const { key } = await makePair('another', new Date(0), new Date(Date.UTC(2036, 0, 1)));
    await ward.write('own.key', key);
    const findings = await ward.examine();
    expect(messagesOf(findings, 'https-certificate', 'files')).toEqual([]);
    expect(messagesOf(findings, 'settings')).toContainEqual(
      expect.stringMatching(/^problem rollcall\.yaml.* tls\.key: does not match the certificate$/),
    );
  });
});
