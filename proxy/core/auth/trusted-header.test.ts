import { Socket } from 'node:net';
import { beforeEach, describe, expect, it } from 'vitest';
import { type HeaderAuth, type HeaderAuthConfig, createHeaderAuth } from './trusted-header.ts';

const SETTINGS: HeaderAuthConfig = {
  name: 'x-forwarded-user',
  groups: 'x-forwarded-groups',
  from: ['127.0.0.1', '10.1.0.0/16', 'fd00:1::/64'],
  operators: ['ana', 'jürgen'],
  operatorGroups: ['admins'],
  viewers: ['ben'],
  viewerGroups: ['staff'],
  everyone: false,
};

let unbelieved: string[];
let vouching: HeaderAuth;
const vouchingWith = (differs: Partial<HeaderAuthConfig> = {}) =>
  createHeaderAuth({ ...SETTINGS, ...differs }, (address) => unbelieved.push(address));
beforeEach(() => {
  unbelieved = [];
  vouching = vouchingWith();
});

function came(rawHeaders: string[], from = '127.0.0.1') {
  const socket = new Socket();
  Object.defineProperty(socket, 'remoteAddress', { value: from });
  return { rawHeaders, socket };
}
const user = (name: string, from?: string) => came(['X-Forwarded-User', name], from);
const viewer = (name: string, role: 'viewer' | 'operator') => ({
  ok: true,
  value: { name, role, by: 'header', clusters: 'all', session: null },
});
/** Simulates a UTF-8 header that Node.js has decoded as Latin-1. */
const utf8 = (text: string) => Buffer.from(text).toString('latin1');

describe('a user named by a trusted reverse proxy', () => {
  it.each(['127.0.0.1', '::ffff:127.0.0.1', '10.1.2.3', '::ffff:10.1.2.3', 'fd00:1::7'])(
    'is accepted from %s',
    (from) => {
      expect(vouching(user('ana', from))).toEqual(viewer('ana', 'operator'));
      expect(unbelieved).toEqual([]);
    },
  );

  it.each(['X-FORWARDED-USER', 'x-forwarded-user'])('is accepted with the header spelled %s', (header) => {
    expect(vouching(came([header, 'ben']))).toEqual(viewer('ben', 'viewer'));
  });

  it.each([
    ['eve', 'admins', 'operator'],
    ['eve', 'staff', 'viewer'],
    ['eve', 'guests, admins ,staff', 'operator'],
    ['ben', 'guests', 'viewer'],
    ['ana', 'staff', 'operator'],
  ] as const)('with the name %s and groups %s gets the role %s', (name, groups, role) => {
    expect(vouching(came(['X-Forwarded-User', name, 'X-Forwarded-Groups', groups]))).toEqual(
      viewer(name, role),
    );
  });

  it.each(['Ana', 'eve', 'BEN', 'root', '__proto__', 'constructor', 'ana2'])(
    'with the name %s gets no role',
    (name) => {
      expect(vouching(user(name))).toEqual({ ok: false, error: 'no-role' });
    },
  );

  it.each(['Admins', 'admins;staff', 'admin', 'ad mins', ''])('gets no role from the groups %j', (groups) => {
    const request = came(['X-Forwarded-User', 'eve', 'X-Forwarded-Groups', groups]);
    expect(vouching(request)).toEqual({ ok: false, error: 'no-role' });
  });

  it('is a viewer if everyone is granted that role', () => {
    vouching = vouchingWith({ everyone: true });
    expect(vouching(user('eve'))).toEqual(viewer('eve', 'viewer'));
    expect(vouching(user('ana'))).toEqual(viewer('ana', 'operator'));
  });

  it('is matched in any script and Unicode normalization form', () => {
    expect(vouching(user(utf8('jürgen')))).toEqual(viewer('jürgen', 'operator'));
    expect(vouching(user(utf8('ju\u0308rgen')))).toEqual(viewer('jürgen', 'operator'));
  });

  it('has no groups if no groups header is configured', () => {
    vouching = vouchingWith({ groups: null });
    const request = came(['X-Forwarded-User', 'eve', 'X-Forwarded-Groups', 'admins']);
    expect(vouching(request)).toEqual({ ok: false, error: 'no-role' });
  });
});

describe('a user header from an untrusted address', () => {
  it.each(['127.0.0.2', '10.2.0.1', '192.0.2.1', '::1', '::ffff:192.0.2.1', 'fd00:2::7', 'fe80::1%eth0', ''])(
    'is not accepted from %j',
    (from) => {
      expect(vouching(user('ana', from))).toBeNull();
      expect(vouching(came(['X-Forwarded-Groups', 'admins'], from))).toBeNull();
    },
  );

  it('is not made trusted by forwarding headers', () => {
    const headers = ['X-Forwarded-For', '127.0.0.1', 'Forwarded', 'for=127.0.0.1', 'X-Real-IP', '127.0.0.1'];
    expect(vouching(came(['X-Forwarded-User', 'ana', ...headers], '192.0.2.1'))).toBeNull();
  });

  it('is reported once, for at most 1,000 addresses', () => {
    for (const from of ['192.0.2.1', '192.0.2.2', '192.0.2.1', '::ffff:192.0.2.1'])
      vouching(user('ana', from));
    expect(unbelieved).toEqual(['192.0.2.1', '192.0.2.2']);
    for (let each = 0; each < 2000; each += 1) vouching(user('ana', `2001:db8::${each.toString(16)}`));
    expect(unbelieved).toHaveLength(1000);
  });
});

describe('an invalid user header', () => {
  it.each([
    ['X-Forwarded-User', 'ana', 'X-Forwarded-User', 'ben'],
    ['X-Forwarded-User', 'ana', 'x-forwarded-user', 'ana'],
    ['X-Forwarded-User', '', 'X-Forwarded-User', 'ana'],
    ['X-Forwarded-User', 'ben', 'X-Forwarded-Groups', 'admins', 'x-forwarded-Groups', 'staff'],
  ])('is rejected if duplicated: %j', (...headers) => {
    expect(vouching(came(headers))).toEqual({ ok: false, error: 'doubled-header' });
  });

  it.each([
    'ana, ben',
    'ben,ana',
    utf8('an\u202ea'),
    utf8('\ufeffana'),
    utf8('ana\u200b'),
    utf8('an\u0085a'),
    'jürgen',
    'ana\xff',
    'a\tna',
    'x'.repeat(65),
  ])('is rejected if the user name is malformed: %j', (name) => {
    expect(vouching(user(name))).toEqual({ ok: false, error: 'garbled-header' });
  });

  it('is rejected if the groups are not valid UTF-8', () => {
    const request = came(['X-Forwarded-User', 'ana', 'X-Forwarded-Groups', 'admins\xff']);
    expect(vouching(request)).toEqual({ ok: false, error: 'garbled-header' });
  });
});

it.each([[[]], [['X-Forwarded-User', '']], [['X-Forwarded-User', '  ']], [['X-Forwarded-Groups', 'admins']]])(
  'identifies no user from %j',
  (headers) => {
    expect(vouching(came(headers))).toBeNull();
    expect(unbelieved).toEqual([]);
  },
);
