import { expect, test } from 'vitest';
import { formatLocation } from '#core/history/location/location.ts';
import { parse, problemsOf, server, warningsOf } from '../testing/settings.ts';

const URL_HERE = 'postgres://rollcall@localhost/history';
const storeOf = (env: Record<string, string>, yaml: string | null = null) => {
  const parsed = parse(yaml, env);
  expect(problemsOf(parsed)).toEqual([]);
  return parsed.ok ? parsed.config.store : null;
};
const here = {
  servers: [{ host: 'localhost', port: 5432 }],
  target: 'any',
  connectTimeoutMs: 5000,
  user: 'rollcall',
  database: 'history',
  password: null,
  tls: { mode: 'prefer', ca: null, certPem: null, keyPem: null },
  isFromEnvironment: true,
};
const socket = { ...here, servers: [{ host: '/run/postgresql', port: 5432 }], tls: null };

test.each([
  [URL_HERE, here],
  [
    'postgresql://me:p%40ss@127.0.0.1:5433/a%20b',
    { ...here, servers: [{ host: '127.0.0.1', port: 5433 }], user: 'me', password: 'p@ss', database: 'a b' },
  ],
  ['postgres://rollcall:p@s:s@localhost/history', { ...here, password: 'p@s:s' }],
  ['postgres://localhost?user=rollcall&dbname=history&password=a+b@c', { ...here, password: 'a+b@c' }],
  ['postgres://rollcall@localhost/history?host=/run/postgresql', socket],
  ['postgres://rollcall@%2Frun%2Fpostgresql/history?sslmode=require', socket],
  ['postgres://rollcall@[::1]:1/history', { ...here, servers: [{ host: '::1', port: 1 }] }],
  [
    `${URL_HERE}?target_session_attrs=read-write&connect_timeout=2`,
    { ...here, target: 'read-write', connectTimeoutMs: 2000 },
  ],
])('parses %s', (url, place) => {
  expect(storeOf({ DATABASE_URL: url })).toEqual(place);
});

test.each([
  ['a:1,b,[2001:db8::1]:3/x', 'a:1,b:5432,[2001:db8::1]:3'],
  ['a,b:2/x', 'a:5432,b:2'],
  ['a,b/x?port=7', 'a:7,b:7'],
  ['/x?host=a,::1&port=1,2', 'a:1,[::1]:2'],
  ['ignored:7/x?host=a,b', 'a:7,b:7'],
  [',b/x', '%2Fvar%2Frun%2Fpostgresql:5432,b:5432'],
])('lists the servers of %s', (rest, servers) => {
  const place = storeOf({ DATABASE_URL: `postgres://me:hunter2@${rest}` });
  expect(place && formatLocation(place)).toBe(`postgres://me@${servers}/x`);
});

const ca = { pem: server.cert };
test.each([
  ['db.example.org/history', 'verify-full', null],
  ['localhost,db.example.org/history', 'verify-full', null],
  ['localhost/history?sslmode=verify-full', 'verify-full', null],
  ['db.example.org/history?sslmode=allow', 'allow', null],
  ['db.example.org/history?sslmode=prefer', 'prefer', null],
  ['db.example.org/history?sslmode=require', 'require', null],
  ['db.example.org/history?sslmode=require&sslrootcert=cluster.crt', 'require', ca],
  ['localhost/history?sslrootcert=cluster.crt', 'verify-full', ca],
  ['localhost/history?sslrootcert=system', 'verify-full', 'system'],
  ['db.example.org/history?sslmode=verify-ca&sslrootcert=cluster.crt', 'verify-ca', ca],
])('reads the TLS settings of %s', (rest, mode, expectedCa) => {
  const tls = { mode, ca: expectedCa, certPem: null, keyPem: null };
  expect(storeOf({ DATABASE_URL: `postgres://rollcall@${rest}` })).toMatchObject({ tls });
});

test.each([
  ['me:hunter2@a:0/x', 'hosts and ports'],
  ['me:hunter2@a:65536/x', 'hosts and ports'],
  ['me:hunter2@/x?host=a,b,c&port=1,2', 'hosts and ports'],
  ['me:hunter2@/x?host=a:1', 'hosts and ports'],
  ['me:hunter2@a/x?target_session_attrs=master', 'target_session_attrs'],
  ['me:hunter2@a/x?connect_timeout=soon', 'connect_timeout'],
  ['me:hunter2@a/x?sslmode=require&sslrootcert=system', 'too weak'],
  ['me:hunter2/x', 'not a PostgreSQL database URL'],
  ['me:a@b/hunter2@db/x', 'not a PostgreSQL database URL'],
  ['me:a@b/c?hunter2@db/x', 'not a PostgreSQL database URL'],
  ['db/x?password=a@hunter2', 'not a PostgreSQL database URL'],
])('rejects %s without showing the password', (rest, problem) => {
  const parsed = parse(null, { DATABASE_URL: `postgres://${rest}` });
  expect(problemsOf(parsed)).toEqual([expect.stringContaining(problem)]);
  expect(JSON.stringify(parsed)).not.toContain('hunter2');
});

test('disables TLS with sslmode=disable', () => {
  expect(storeOf({ DATABASE_URL: 'postgres://rollcall@db/history?sslmode=disable' })).toMatchObject({
    tls: null,
  });
});

test('reads passwordFile and prefers DATABASE_URL to the configured URL', () => {
  const yaml = `store:\n  postgres: ${URL_HERE}\n  passwordFile: oidc.secret\n`;
  const password = 'the secret of the file';
  expect(storeOf({}, yaml)).toEqual({ ...here, password, isFromEnvironment: false });
  expect(storeOf({ DATABASE_URL: 'postgres://me@localhost/other' }, yaml)).toMatchObject({
    user: 'me',
    password,
  });
  const open = parse(yaml.replace('oidc', 'open'));
  expect(warningsOf(open)).toEqual([
    'rollcall.yaml:3: store.passwordFile: the secret can be read by others (mode 0644); chmod 640 the file',
  ]);
});

const REMEDY =
  'use postgres://USER@HOST/DATABASE and put the password in a file, or percent-encode it in the URL';
test.each([
  [
    'postgres://localhost/history',
    `"postgres://localhost/history" is not a PostgreSQL database URL; ${REMEDY}`,
  ],
  ['postgres://me:hunter2@db', `"postgres://***@db" is not a PostgreSQL database URL; ${REMEDY}`],
  ['postgres://me:hunter2/x#?@db/x', `"postgres://***@db/x" is not a PostgreSQL database URL; ${REMEDY}`],
  [
    'postgres://me:hunter2@db/x?sslmode=always',
    '"always" is not a supported sslmode; use disable, allow, prefer, require, verify-ca, or verify-full',
  ],
  [
    'postgres://me:hunter2@db/x?sslrootcert=missing.crt',
    'cannot read "missing.crt": no such file; use the path of a PEM file, relative to /etc/rollcall',
  ],
])('rejects %s with one error that omits the password', (url, problem) => {
  expect(problemsOf(parse(null, { DATABASE_URL: url }))).toEqual([`environment: DATABASE_URL: ${problem}`]);
});

test('warns about an unsupported URL parameter', () => {
  const parsed = parse(null, { DATABASE_URL: `${URL_HERE}?channel_binding=require` });
  expect(warningsOf(parsed)).toEqual([
    'environment: DATABASE_URL: "channel_binding" in the URL has no effect; remove it; supported parameters: host, port, dbname, user, password, target_session_attrs, connect_timeout, sslmode, sslrootcert, sslcert, sslkey',
  ]);
});

test.each([
  ['mysql://me:hunter2@db/x', '"mysql://***@db/x"'],
  ['hunter2', '(value not shown)'],
])('ignores a non-PostgreSQL DATABASE_URL with a warning: %s', (url, shown) => {
  const parsed = parse(null, { DATABASE_URL: url });
  expect(parsed).toMatchObject({ ok: true, config: { store: null } });
  expect(warningsOf(parsed)).toEqual([
    `environment: DATABASE_URL: ${shown} is not a PostgreSQL URL and is ignored; unset it for Rollcall, or set it to a PostgreSQL database URL`,
  ]);
});
