import { describe, expect, it } from 'vitest';
import { CLOSED_ORIGIN, httpAnswer, startDeafServer, startTlsServer } from '../../lxd/testing/servers.ts';
import { type IssuingAuthority, makeAuthority } from '../../lxd/testing/issued.ts';
import { selfSigned } from '../../self-signed.ts';
import { clientAuthorities } from './client-authorities.ts';
import { enroll } from './enroll.ts';
import { renew } from './renew.ts';
import { memoryPlace } from './testing/memory-place.ts';

const [authority, other, certificate] = await Promise.all([
  makeAuthority('Example CA'),
  makeAuthority('Zweite Behörde'),
  selfSigned({ commonName: 'root@test', usage: 'server', fromMs: Date.now(), years: 1 }),
]);

/** A server that takes the client certificates of these authorities, and says that it offers `extensions`. */
function startServer(authorities: readonly IssuingAuthority[], extensions: readonly string[] = []) {
  const environment = { server: 'lxd', server_name: 'node-1', server_version: '6.0', server_clustered: true };
  const metadata = { auth: 'trusted', api_extensions: extensions, environment };
  const body = JSON.stringify({ type: 'sync', status: 'Success', status_code: 200, metadata });
  const ca = authorities.map(({ caPem }) => caPem);
  return startTlsServer(certificate, (socket) => void socket.write(httpAnswer(body)), {
    ...(ca.length === 0 ? {} : { ca }),
  });
}

describe('the authorities of client certificates', () => {
  it('are read from the handshake, and the server is sent nothing', async () => {
    const server = await startServer([authority, other]);
    const names = await clientAuthorities(server.origin, certificate.fingerprint);
    expect(names.toSorted()).toEqual(['CN=Example CA', 'CN=Zweite Behörde']);
    expect(server.received).toEqual([]);
  });

  it('are none where any certificate will do, and where nothing can be learned', async () => {
    const any = await startServer([]);
    const stranger = await startServer([authority]);
    expect(await clientAuthorities(any.origin, certificate.fingerprint)).toEqual([]);
    expect(await clientAuthorities(stranger.origin, 'f'.repeat(64))).toEqual([]);
    expect(await clientAuthorities(CLOSED_ORIGIN, certificate.fingerprint)).toEqual([]);
    expect(await clientAuthorities(await startDeafServer(), certificate.fingerprint, 1)).toEqual([]);
  });
});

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
const given = { configPath: CONFIG, nowMs: Date.now(), pause: async () => {} };
const refused = {
  ok: false,
  error: {
    kind: 'server',
    what: 'this cluster is in PKI mode: it trusts only client certificates signed by CN=Example CA',
    remedy: expect.stringContaining('have one signed, as docs/enrollment.md says under "PKI mode"'),
  },
};

describe('a cluster in PKI mode', () => {
  it.each(['explicit_trust_token', 'certificate_description'])(
    'that offers %s is not enrolled at: nothing is written, and the token is not sent',
    async (extension) => {
      const { origin, received } = await startServer([authority], [extension]);
      const place = memoryPlace();
      expect(await enroll({ ...given, token: tokenFor(origin), name: 'prod', place })).toMatchObject(refused);
      expect(received.map((request) => request.split('\r\n')[0])).toEqual(['GET /1.0 HTTP/1.1']);
      expect(place.files.size).toBe(0);
    },
  );

  it('keeps the certificate that it trusts, as a renewed one would not be signed', async () => {
    const { origin, received } = await startServer([authority], ['explicit_trust_token']);
    const client = await authority.issue('rollcall');
    const files = {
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
      '/etc/rollcall/prod.crt': client.certPem,
      '/etc/rollcall/prod.key': client.keyPem,
    };
    const place = memoryPlace(files);
    for (const token of [null, tokenFor(origin)]) {
      expect(await renew({ ...given, name: 'prod', token, place })).toMatchObject(refused);
    }
    expect(received.filter((request) => !request.startsWith('GET '))).toEqual([]);
    expect(Object.fromEntries(place.files)).toEqual(files);
  });

  it('of LXD 5.0 takes the token for any certificate', async () => {
    const { origin, received } = await startServer([authority]);
    await enroll({ ...given, token: tokenFor(origin), name: 'prod', place: memoryPlace() });
    expect(received[1]).toMatch(/^POST \/1\.0\/certificates /);
  });
});
