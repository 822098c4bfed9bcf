import { X509Certificate } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { SELF_SIGNED } from '#core/config/options/tls.ts';
import { P256, selfSigned } from '#core/util/self-signed.ts';
import { checkAddress, checkCoverage } from './public-url.ts';

const [OLD, NEW, NAT, STORAGE] = ['192.0.2.20', '192.0.2.77', '203.0.113.5', '198.51.100.9'];

async function site(urlHost: string, covered: string[], cert = SELF_SIGNED.cert) {
  const hosts = [...covered, '127.0.0.1'];
  const pair = await selfSigned({
    commonName: 'Rollcall',
    usage: 'server',
    algorithm: P256,
    fromMs: Date.now(),
    years: 1,
    hosts,
  });
  return {
    listen: { host: '::', port: 8484 },
    publicUrl: `https://${urlHost}:8484`,
    trustedProxies: [],
    tls: {
      pair: { ...pair, certificate: new X509Certificate(pair.certPem), notAfterMs: 0, names: [] },
      written: { cert, key: '', directory: '', spot: () => expect.unreachable() },
    },
  };
}

const host = (...reachable: string[]) => ({ all: reachable, reachable });

describe('the address in publicUrl', () => {
  it.each([
    ['is unchanged', OLD, [OLD], [OLD], undefined],
    ['is a name', 'rollcall.example.org', [OLD], [NEW], undefined],
    ['is behind NAT', NAT, [NAT, OLD], [OLD], undefined],
    ['is behind NAT, and the private one has changed', NAT, [NAT, OLD], [NEW], 'note'],
    ['is behind NAT, and the host has gained one', NAT, [NAT, OLD], [OLD, STORAGE], 'note'],
    ['has changed', OLD, [OLD], [NEW], 'warning'],
    ['has changed, unlike a second one', OLD, [OLD, STORAGE], [NEW, STORAGE], 'warning'],
    ['has changed in IPv6', '[2001:db8::a]', ['2001:db8::a', OLD], [OLD, '2001:db8::b'], 'warning'],
  ])('%s', async (_case, urlHost, covered, current, level) => {
    expect(checkAddress(await site(urlHost, covered), host(...current), 'setup')?.level).toBe(level);
  });

  it('is corrected together with a listen address that is gone', async () => {
    const settings = { ...(await site(OLD, [OLD])), listen: { host: OLD, port: 8484 } };
    expect(checkAddress(settings, host(NEW), 'setup')?.remedy).toContain(
      `setup --listen ${NEW}:8484 --public-url https://${NEW}:8484`,
    );
  });

  it("gets only a note with a certificate that is not setup's", async () => {
    expect(checkAddress(await site(OLD, [OLD], 'own.crt'), host(NEW), 'setup')?.level).toBe('note');
  });
});

it.each([
  ['rollcall.example.org', undefined],
  ['rollcall.example.com', 'warning'],
  [OLD, 'warning'],
])('checks a wildcard certificate against %s', async (urlHost, level) => {
  expect(checkCoverage(await site(urlHost, ['*.example.org'], 'own.crt'), 'setup')?.level).toBe(level);
});

it.each([
  { publicUrl: `https://${NAT}` },
  { listen: { host: '127.0.0.1', port: 8484 } },
  { trustedProxies: [STORAGE] },
  { tls: null },
])('accepts any URL behind a proxy, as shown by %j', async (more) => {
  const settings = { ...(await site(NAT, [OLD])), ...more };
  expect([checkAddress(settings, host(NEW), 'setup'), checkCoverage(settings, 'setup')]).toEqual([
    null,
    null,
  ]);
});
