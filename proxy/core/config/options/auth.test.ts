import { describe, expect, it } from 'vitest';
import { cheapHash } from '#core/auth/testing/cheap-hash.ts';
import { fileWith, parse, problemsOf, warningsOf } from '../testing/settings.ts';

const HASH = cheapHash('correct horse');
const HOUR = 3_600_000;

const accounts = (...lines: string[]): string => `access:\n  accounts:\n    - ${lines.join('\n      ')}\n`;
const ANA = ['name: ana', `password: ${HASH}`, 'role: operator'];
const configOf = (yaml: string) => {
  const result = parse(yaml);
  if (!result.ok) throw new Error(problemsOf(result).join('\n'));
  return result.config;
};

describe('access', () => {
  it('is null by default', () => {
    expect(configOf('listen: 127.0.0.1:80\n').access).toBeNull();
  });

  it('reads accounts and session lifetimes', () => {
    expect(configOf(accounts(...ANA)).access).toEqual({
      sessions: { idleMs: 12 * HOUR, longestMs: 720 * HOUR },
      accounts: [{ name: 'ana', password: HASH, role: 'operator' }],
      oidc: null,
      header: null,
    });
    const own = `${accounts(...ANA)}  sessions: { idle: 30m, longest: 8h }\n`;
    expect(configOf(own).access?.sessions).toEqual({ idleMs: HOUR / 2, longestMs: 8 * HOUR });
    expect(configOf(`${accounts(...ANA)}  sessions: { longest: 1h }\n`).access?.sessions).toEqual({
      idleMs: HOUR,
      longestMs: HOUR,
    });
    expect(configOf(`${accounts(...ANA)}  sessions: { idle: 60d }\n`).access?.sessions).toEqual({
      idleMs: 1440 * HOUR,
      longestMs: 1440 * HOUR,
    });
  });

  it('limits an account to a list of configured clusters', () => {
    const only = (key: string) => fileWith() + accounts(...ANA, `clusters: [${key}]`);
    expect(configOf(only('prod')).access?.accounts).toMatchObject([{ name: 'ana', clusters: ['prod'] }]);
    expect(problemsOf(parse(only('lab')))).toEqual([
      expect.stringMatching(/"lab" is not a configured cluster/),
    ]);
  });

  it('allows a non-loopback address, with a warning unless HTTPS is used', () => {
    const wide = `listen: 0.0.0.0:80\n${accounts(...ANA)}`;
    expect(problemsOf(parse(wide))).toEqual([]);
    expect(warningsOf(parse(wide))).toEqual([
      expect.stringMatching(/0\.0\.0\.0:80.*passwords.*tls.*reverse proxy/),
    ]);
    expect(warningsOf(parse(`publicUrl: https://board.example.org\n${wide}`))).toEqual([]);
    expect(warningsOf(parse(`publicUrl: http://board.example.org\n${wide}`))).toHaveLength(1);
    expect(warningsOf(parse(accounts(...ANA)))).toEqual([]);
  });

  it.each<[string, string[]]>([
    [
      'access: {}',
      [
        '1: access: has no login method; add accounts (each with a name, password and role), or set oidc or header',
      ],
    ],
    ['access:', ['1: access: is empty; use a map (lines of "key: value")']],
    ['access: open', ['1: access: is the single value "open"; use a map (lines of "key: value")']],
    ['acces: {}', ['1: acces: unknown option; did you mean access?']],
    [
      'access: { acounts: [] }',
      [
        '1: access.acounts: unknown option; did you mean accounts?',
        '1: access: has no login method; add accounts (each with a name, password and role), or set oidc or header',
      ],
    ],
    [
      'access: { accounts: [] }',
      ['1: access.accounts: is an empty list; list at least one, with a name, a password and a role'],
    ],
    [accounts(...ANA, 'roles: x'), ['6: access.accounts[0].roles: unknown option; did you mean role?']],
    [
      accounts('name: ana', 'role: operator'),
      ['3: access.accounts[0].password: is missing; add a single value'],
    ],
    [
      accounts('name: ana', `password: ${HASH}`),
      ['3: access.accounts[0].role: is missing; add a single value'],
    ],
    [
      accounts('name: ana', `password: ${HASH}`, 'role: Operater'),
      ['5: access.accounts[0].role: "Operater" is not a role; use operator'],
    ],
    [
      accounts('name: ana', `password: ${HASH}`, 'role: root'),
      ['5: access.accounts[0].role: "root" is not a role; use viewer or operator'],
    ],
    [
      accounts('name: "a\\u202eb"', `password: ${HASH}`, 'role: viewer'),
      [expect.stringContaining('3: access.accounts[0].name')],
    ],
    [
      accounts(`name: ${'x'.repeat(65)}`, `password: ${HASH}`, 'role: viewer'),
      [expect.stringContaining('use 1 to 64 visible characters')],
    ],
    [
      `${accounts(...ANA)}    - { name: 7, password: x, role: viewer }\n    - {name: ana, password: "${HASH}", role: viewer}`,
      [
        '6: access.accounts[1].password: is not a password hash; run `rollcall passwd` and paste its output here',
        '7: access.accounts[2].name: "ana" is already used by another account; rename one of them',
      ],
    ],
    [
      `${accounts(...ANA)}  sessions: { idle: 1m }`,
      ['6: access.sessions.idle: "1m" is out of range; use a value from 5m to 400d'],
    ],
    [
      `${accounts(...ANA)}  sessions: { idle: 2d, longest: 1d }`,
      ['6: access.sessions.idle: "2d" exceeds longest, which is 1d; reduce "idle" or increase "longest"'],
    ],
    [
      `${accounts(...ANA)}  sessions: { idel: 2d }`,
      ['6: access.sessions.idel: unknown option; did you mean idle?'],
    ],
  ])('rejects %s', (yaml, problems) => {
    const said = problems.map((problem) =>
      typeof problem === 'string' ? `rollcall.yaml:${problem}` : problem,
    );
    expect(problemsOf(parse(yaml)).toSorted()).toEqual(said);
  });

  it.each([
    'hunter2hunter2',
    '$2b$12$abcdefghijklmnopqrstuv',
    '$argon2id$v=19$m=65536$c2FsdA$aGFzaA',
    'short',
  ])('omits a possible password from the error: %s', (password) => {
    const result = parse(accounts('name: ana', `password: "${password}"`, 'role: viewer'));
    expect(problemsOf(result)).toEqual([expect.stringContaining('rollcall passwd')]);
    expect(JSON.stringify(problemsOf(result))).not.toContain(password);
  });
});

describe('reverse proxy options', () => {
  it('reads publicUrl and adds its host name to hosts', () => {
    const { publicUrl, hosts } = configOf(
      'publicUrl: https://Board.example.org:8443/\nhosts: [old.example.org]\n',
    );
    expect([publicUrl, hosts]).toEqual([
      'https://board.example.org:8443',
      ['old.example.org', 'board.example.org'],
    ]);
    expect(configOf('publicUrl: http://10.0.0.1\n')).toMatchObject({
      publicUrl: 'http://10.0.0.1',
      hosts: [],
    });
  });

  it.each([
    'board.example.org',
    'ftp://board.example.org',
    'https://board.example.org/roll call',
    'https://board.example.org/rollcall;x',
    'https://board.example.org?x',
    'https://',
    'javascript:alert(1)',
  ])('rejects the publicUrl %s', (url) => {
    expect(problemsOf(parse(`publicUrl: "${url}"\n`))).toEqual([
      expect.stringContaining(
        'use a URL such as https://rollcall.example.org or https://example.org/rollcall',
      ),
    ]);
  });

  it('accepts a publicUrl with a path', () => {
    for (const url of ['https://Tools.example.org/rollcall/', 'https://tools.example.org/rollcall'])
      expect(configOf(`publicUrl: ${url}\n`)).toMatchObject({
        publicUrl: 'https://tools.example.org/rollcall',
        hosts: ['tools.example.org'],
      });
  });

  it('omits a password in publicUrl from errors', () => {
    expect(problemsOf(parse('publicUrl: https://ana:hunter2@board.example.org\n')).join()).not.toContain(
      'hunter2',
    );
  });

  it('reads addresses and networks in trustedProxies', () => {
    const listed = ['127.0.0.1', '10.0.0.0/8', '::1', 'fd00::/8'];
    expect(configOf(`trustedProxies: ["${listed.join('", "')}"]\n`).trustedProxies).toEqual(listed);
    expect(configOf('listen: 127.0.0.1:80\n').trustedProxies).toEqual([]);
  });

  it.each([
    'proxy.example.org',
    '10.0.0.0/33',
    '::1/129',
    '10.0.0',
    '',
    '10.0.0.0/',
    '0.0.0.0/0',
    '::/0',
    'fe80::1%eth0',
  ])('rejects %j in trustedProxies', (net) => {
    expect(problemsOf(parse(`trustedProxies: ["${net}"]\n`))).toEqual([
      expect.stringContaining('rollcall.yaml:1: trustedProxies[0]'),
    ]);
  });
});
