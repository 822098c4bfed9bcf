import { expect, test } from 'vitest';
import { parse, problemsOf, server, warningsOf } from './testing/settings.ts';

const URL_HERE = 'postgres://rollcall@localhost/history';
const storeOf = (env: Record<string, string>, yaml: string | null = null) => {
  const parsed = parse(yaml, env);
  expect(problemsOf(parsed)).toEqual([]);
  return parsed.ok ? parsed.config.store : null;
};
const here = {
  host: 'localhost',
  port: 5432,
  user: 'rollcall',
  database: 'history',
  password: null,
  tls: null,
};

test.each([
  [URL_HERE, here],
  [
    'postgresql://me:p%40ss@127.0.0.1:5433/a%20b',
    { ...here, host: '127.0.0.1', port: 5433, user: 'me', password: 'p@ss', database: 'a b' },
  ],
  ['postgres://rollcall@localhost/history?host=/run/postgresql', { ...here, host: '/run/postgresql' }],
  ['postgres://rollcall@%2Frun%2Fpostgresql/history', { ...here, host: '/run/postgresql' }],
  ['postgres://rollcall@[::1]:1/history', { ...here, host: '::1', port: 1 }],
])('%s', (url, place) => {
  expect(storeOf({ DATABASE_URL: url })).toEqual(place);
});

test.each([
  ['db.example.org/history', 'name', null],
  ['localhost/history?sslmode=verify-full', 'name', null],
  ['db.example.org/history?sslmode=require', 'nothing', null],
  ['localhost/history?sslrootcert=cluster.crt', 'name', server.cert],
  ['db.example.org/history?sslmode=verify-ca&sslrootcert=cluster.crt', 'authority', server.cert],
])('beyond this machine, or where it is asked for, all is encrypted: %s', (rest, check, caPem) => {
  const tls = { check, caPem, certPem: null, keyPem: null };
  expect(storeOf({ DATABASE_URL: `postgres://rollcall@${rest}` })).toMatchObject({ tls });
});

test('unless that is refused', () => {
  expect(storeOf({ DATABASE_URL: 'postgres://rollcall@db/history?sslmode=disable' })).toMatchObject({
    tls: null,
  });
});

test('the password is in a file, and the environment wins', () => {
  const yaml = `store:\n  postgres: ${URL_HERE}\n  passwordFile: oidc.secret\n`;
  const password = 'the secret of the file';
  expect(storeOf({}, yaml)).toEqual({ ...here, password });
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
    'postgres://me:hunter2@db/x?sslmode=prefer',
    '"prefer" is not a supported sslmode; use disable, require, verify-ca, or verify-full',
  ],
  [
    'postgres://me:hunter2@db/x?sslrootcert=missing.crt',
    'cannot read "missing.crt": no such file; use the path of a PEM file, relative to /etc/rollcall',
  ],
])('%s is refused in one line without its password', (url, problem) => {
  expect(problemsOf(parse(null, { DATABASE_URL: url }))).toEqual([`environment: DATABASE_URL: ${problem}`]);
});

test('what has no effect in a URL is a warning', () => {
  const parsed = parse(null, { DATABASE_URL: `${URL_HERE}?channel_binding=require` });
  expect(warningsOf(parsed)).toEqual([
    'environment: DATABASE_URL: "channel_binding" in the URL has no effect; remove it; supported parameters: host, sslmode, sslrootcert, sslcert, sslkey',
  ]);
});

test.each([
  ['mysql://me:hunter2@db/x', '"mysql://***@db/x"'],
  ['hunter2', '(value not shown)'],
])('what is in the environment for another program has no effect: %s', (url, shown) => {
  const parsed = parse(null, { DATABASE_URL: url });
  expect(parsed).toMatchObject({ ok: true, config: { store: null } });
  expect(warningsOf(parsed)).toEqual([
    `environment: DATABASE_URL: ${shown} is not a PostgreSQL URL and is ignored; unset it for Rollcall, or set it to a PostgreSQL database URL`,
  ]);
});
