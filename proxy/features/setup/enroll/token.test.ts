import * as fc from 'fast-check';
import { describe, expect, it, test } from 'vitest';
import { parseToken } from './token.ts';

const NOW_MS = Date.UTC(2026, 10, 25);
const FINGERPRINT = 'ab'.repeat(32);
const SECRET = 'cd'.repeat(32);

const TOKEN = {
  client_name: 'rollcall',
  fingerprint: FINGERPRINT,
  addresses: ['10.0.0.1:8443', '[fd00::1]:8443'],
  secret: SECRET,
  expires_at: '0001-01-01T00:00:00Z',
};
const encoded = (json: unknown): string => Buffer.from(JSON.stringify(json)).toString('base64');

describe('parseToken', () => {
  it('returns the server addresses and certificate fingerprint', () => {
    expect(parseToken(encoded(TOKEN), NOW_MS)).toEqual({
      ok: true,
      value: {
        text: encoded(TOKEN),
        clientName: 'rollcall',
        fingerprint: FINGERPRINT,
        origins: ['https://10.0.0.1:8443', 'https://[fd00::1]:8443'],
        forIdentity: false,
      },
    });
  });

  it('accepts a token that a terminal wrapped', () => {
    const broken = encoded(TOKEN).replaceAll(/(.{40})/g, '$1\n  ');
    expect(parseToken(`${broken}\n`, NOW_MS)).toEqual(parseToken(encoded(TOKEN), NOW_MS));
  });

  it('extracts the token from the full command output', () => {
    const printed = `Client rollcall certificate add token:\n${encoded(TOKEN)}\n`;
    expect(parseToken(printed, NOW_MS)).toEqual(parseToken(encoded(TOKEN), NOW_MS));
  });

  it('skips invalid addresses', () => {
    const odd = encoded({ ...TOKEN, addresses: ['', null, '[::]:8443', '10.0.0.1:8443'] });
    expect(parseToken(odd, NOW_MS)).toMatchObject({ value: { origins: ['https://10.0.0.1:8443'] } });
  });

  it('recognizes an identity token', () => {
    const token = parseToken(encoded({ ...TOKEN, type: 'Client certificate' }), NOW_MS);
    expect(token.ok && token.value.forIdentity).toBe(true);
  });

  it('accepts a token only until it expires', () => {
    const until = (expires_at: string) => parseToken(encoded({ ...TOKEN, expires_at }), NOW_MS);
    expect(until('2026-11-25T00:00:01Z').ok).toBe(true);
    expect(until('2026-11-24T23:00:00+00:00')).toMatchObject({
      ok: false,
      error: { what: 'this token expired at 2026-11-24T23:00:00.000Z' },
    });
  });
});

test.each([
  ['', 'this is not a trust token'],
  ['rollcall.yaml', 'this is not a trust token'],
  ['-----BEGIN CERTIFICATE-----', 'this is not a trust token'],
  ['A'.repeat(20_000), 'this is not a trust token'],
  [encoded('text'), 'this is not a trust token'],
  [encoded({ ...TOKEN, fingerprint: 'short' }), 'this is not a trust token'],
  [
    encoded({ ...TOKEN, addresses: [] }),
    'this token contains no address because its server is not listening on the network',
  ],
  [encoded({ ...TOKEN, addresses: ['no address'] }), 'this token contains no valid server address'],
  [
    encoded({ ...TOKEN, addresses: ['0.0.0.0:8443', '[::]:8443'] }),
    'this token contains no valid server address',
  ],
  [
    encoded({
      server_name: 'node-4',
      fingerprint: FINGERPRINT,
      addresses: ['10.0.0.1:8443'],
      secret: SECRET,
    }),
    'this is a cluster join token, not a client trust token',
  ],
])('rejects %s with a remedy', (text, what) => {
  // A join token has every field of a trust token, plus a server name.
  expect(parseToken(text, NOW_MS)).toMatchObject({
    ok: false,
    error: {
      what,
      remedy: expect.stringMatching(/lxc auth identity create.+lxc config trust add.+incus config/),
    },
  });
});

it('does not advise a read-only token for actions', () => {
  expect(parseToken('?', NOW_MS, 'actions')).toMatchObject({
    error: { remedy: expect.not.stringMatching(/viewers|--restricted/) },
  });
});

test('never includes the input in an error', async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.string(), fc.json().map(encoded), fc.base64String()), (text) => {
      const token = parseToken(text, NOW_MS);
      if (token.ok || text.length < 12) return;
      expect(JSON.stringify(token.error)).not.toContain(text);
    }),
  );
});
