import { expect, it } from 'vitest';
import { verifyWithCa } from './authority.ts';
import { type Issued, makeAuthority } from './testing/issued.ts';
import { CLOSED_ORIGIN, startSilentServer, startTlsServer } from './testing/servers.ts';

const NAME = 'lxd.example.org';
const [trustedCa, other] = await Promise.all([makeAuthority('Example CA'), makeAuthority('Example CA')]);
const trusted = { caPem: trustedCa.caPem, name: NAME };
const presenting = (certificate: Issued) => startTlsServer(certificate, () => {});

it('verifies a certificate that the CA issued for the name, without a request', async () => {
  const issued = await trustedCa.issue(NAME);
  const server = await presenting(issued);
  expect(await verifyWithCa(server.origin, trusted)).toBe(issued.fingerprint);
  expect(server.received).toEqual([]);
});

it.each([
  ['for another name', () => trustedCa.issue('elsewhere.example.org')],
  ['that has expired', () => trustedCa.issue(NAME, -1)],
  ['of another authority of the same name', () => other.issue(NAME)],
])('rejects a certificate %s', async (_which, issue) => {
  const { origin } = await presenting(await issue());
  expect(await verifyWithCa(origin, trusted)).toBeNull();
});

it('returns null if the server does not respond', async () => {
  expect(await verifyWithCa(CLOSED_ORIGIN, trusted)).toBeNull();
  expect(await verifyWithCa(await startSilentServer(), trusted, 1)).toBeNull();
});
