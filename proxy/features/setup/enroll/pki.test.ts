import { describe, expect, it } from 'vitest';
import { makeAuthority } from '#core/lxd/testing/issued.ts';
import { httpResponse, startTlsServer } from '#core/lxd/testing/servers.ts';
import { selfSigned } from '#core/util/self-signed.ts';
import { enrollActions } from './enroll-actions.ts';
import { enroll } from './enroll.ts';
import { PKI_HINT, remedyAfterAcceptance } from './pki.ts';
import { renew } from './renew.ts';
import { memoryFileSystem } from './testing/memory-file-system.ts';

const [authority, certificate] = await Promise.all([
  makeAuthority('Example CA'),
  selfSigned({ commonName: 'root@test', usage: 'server', fromMs: Date.now(), years: 1 }),
]);
const signed = await authority.issue('rollcall');

const REJECTION = JSON.stringify({ type: 'error', error: 'not signed by the CA', error_code: 400 });

/** Starts a server that trusts only the CA-signed certificate, whether or not it accepts tokens. */
async function startPkiServer(tokens: 'accepts' | 'rejects') {
  const environment = { server: 'lxd', server_name: 'node-1', server_version: '6.0', server_clustered: true };
  const server = await startTlsServer(certificate, (socket) => {
    const isSigned = socket.getPeerCertificate().issuer.CN === 'Example CA';
    const trust = isSigned ? { auth: 'trusted', environment } : { auth: 'untrusted' };
    const metadata = { ...trust, api_extensions: ['explicit_trust_token'] };
    const body = JSON.stringify({ type: 'sync', status: 'Success', status_code: 200, metadata });
    const isRejected = tokens === 'rejects' && server.received.at(-1)?.startsWith('POST ') === true;
    socket.write(
      isRejected ? httpResponse(REJECTION).replace('200 OK', '400 Bad Request') : httpResponse(body),
    );
  });
  return server;
}

const tokenFor = (origin: string): string =>
  Buffer.from(
    JSON.stringify({
      client_name: 'rollcall',
      fingerprint: certificate.fingerprint,
      addresses: [new URL(origin).host],
      secret: 'secret',
    }),
  ).toString('base64');

const CONFIG = '/etc/rollcall/rollcall.yaml';
const request = () => ({ name: 'prod', configPath: CONFIG, nowMs: Date.now(), pause: async () => {} });
const failureWithHint = { ok: false, error: { kind: 'server', remedy: expect.stringContaining(PKI_HINT) } };

const configuredFiles = (origin: string) => ({
  [CONFIG]: JSON.stringify({
    clusters: [
      {
        name: 'prod',
        endpoints: [origin],
        clientCert: 'prod.crt',
        clientKey: 'prod.key',
        serverFingerprint: certificate.fingerprint,
      },
    ],
  }),
  '/etc/rollcall/prod.crt': signed.certPem,
  '/etc/rollcall/prod.key': signed.keyPem,
});

describe.each(['accepts', 'rejects'] as const)('a cluster in PKI mode that %s the token', (tokens) => {
  it('fails enrollment with a hint about PKI mode', async () => {
    const { origin } = await startPkiServer(tokens);
    const outcome = await enroll({ ...request(), token: tokenFor(origin), place: memoryFileSystem() });
    expect(outcome).toMatchObject(failureWithHint);
  });

  it('fails enrollment for actions with the hint', async () => {
    const { origin } = await startPkiServer(tokens);
    const place = memoryFileSystem(configuredFiles(origin));
    expect(await enrollActions({ ...request(), token: tokenFor(origin), place })).toMatchObject(
      failureWithHint,
    );
  });

  it('fails renewal with the hint and keeps the old files', async () => {
    const { origin } = await startPkiServer(tokens);
    const place = memoryFileSystem(configuredFiles(origin));
    expect(await renew({ ...request(), token: tokenFor(origin), place })).toMatchObject(failureWithHint);
    expect(Object.fromEntries(place.files)).toMatchObject(configuredFiles(origin));
  });
});

it('does not replace a CA-signed certificate without a token', async () => {
  const { origin, received } = await startPkiServer('accepts');
  const place = memoryFileSystem(configuredFiles(origin));
  expect(await renew({ ...request(), token: null, place })).toMatchObject(failureWithHint);
  expect(received.filter((each) => !each.startsWith('GET '))).toEqual([]);
  expect(Object.fromEntries(place.files)).toEqual(configuredFiles(origin));
});

it('omits the hint for a failure that PKI mode cannot cause', () => {
  expect(remedyAfterAcceptance({ kind: 'timeout', message: 'no response' }, 'try again')).toBe('try again');
});
