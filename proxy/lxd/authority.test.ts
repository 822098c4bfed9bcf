import { expect, it } from 'vitest';
import { verifyWithCa } from './authority.ts';
import { type Issued, makeAuthority } from './testing/issued.ts';
import { CLOSED_ORIGIN, startSilentServer, startTlsServer } from './testing/servers.ts';

const NAME = 'lxd.example.org';
const [ours, other] = await Promise.all([makeAuthority('Ours'), makeAuthority('Ours')]);
const trusted = { caPem: ours.caPem, name: NAME };
const presenting = (certificate: Issued) => startTlsServer(certificate, () => {});

it('vouches for what the authority issued for the name, and sends nothing there', async () => {
  const issued = await ours.issue(NAME);
  const server = await presenting(issued);
  expect(await verifyWithCa(server.origin, trusted)).toBe(issued.fingerprint);
  expect(server.received).toEqual([]);
});

it.each([
  ['for another name', () => ours.issue('elsewhere.example.org')],
  ['that has expired', () => ours.issue(NAME, -1)],
  ['of another authority of the same name', () => other.issue(NAME)],
])('vouches for no certificate %s', async (_which, issue) => {
  const { origin } = await presenting(await issue());
  expect(await verifyWithCa(origin, trusted)).toBeNull();
});

it('vouches for nobody who does not answer', async () => {
  expect(await verifyWithCa(CLOSED_ORIGIN, trusted)).toBeNull();
  expect(await verifyWithCa(await startSilentServer(), trusted, 1)).toBeNull();
});
