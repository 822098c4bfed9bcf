import { describe, expect, it } from 'vitest';
import { accountsIn, withAccount, withPassword, withoutAccount } from './edit-accounts.ts';

const HASH = '$scrypt$ln=17,r=8,p=1$c2FsdA$aGFzaA';
const BEN = { name: 'ben', password: HASH, role: 'viewer' };
const ben = (indent: string): string =>
  `${indent}- name: ben\n${indent}  password: ${HASH}\n${indent}  role: viewer\n`;
const HEAD = 'listen:   "127.0.0.1:1"   # local\n\naccess:\n    accounts:\n';
const ANA = '    - name: ana   # admin\n      password: old # hash\n      role: operator # all\n';
const TAIL = '\n# history\ndata: x\n';

describe.each(['\n', '\r\n'])('with the line ending %j', (ending) => {
  const text = (...parts: string[]): string => parts.join('').replaceAll('\n', ending);

  it.each([
    ['after the last account', HEAD + ANA, ben('    '), TAIL],
    ['to an empty list', HEAD, ben('      '), TAIL],
    ['to an empty section', 'access: # login\n', `  accounts:\n${ben('    ')}`, TAIL],
    [
      'to a section with other options',
      'access:\n  sessions: {idle: 1h}\n',
      `  accounts:\n${ben('    ')}`,
      TAIL,
    ],
    ['to a file without the section', 'data: x\n# end\n', `access:\n  accounts:\n${ben('    ')}`, ''],
    ['to a file of comments', '# access:\n', `access:\n  accounts:\n${ben('    ')}`, ''],
  ])('adds an account %s and changes no other line', (_, before, added, after) => {
    expect(withAccount(text(before, after), BEN)).toBe(text(before, added, after));
  });

  it('removes only the lines of the account', () => {
    const both = text(HEAD, ANA, ben('    '), TAIL);
    expect(withoutAccount(both, 0)).toBe(text(HEAD, ben('    '), TAIL));
    expect(withoutAccount(both, 1)).toBe(text(HEAD, ANA, TAIL));
  });

  it('replaces only the hash', () => {
    const before = text(HEAD, ANA, TAIL);
    expect(withPassword(before, 0, HASH)).toBe(before.replace('old', HASH));
  });
});

it.each(['access: {accounts: []} # kept', '{"data": "x"} # kept', 'data: x # kept\n...\n', '--- # kept\n'])(
  'adds an account to %j',
  (before) => {
    const after = withAccount(before, BEN) ?? '';
    expect(accountsIn(after)).toEqual({ ok: true, value: [{ name: 'ben', role: 'viewer' }] });
    expect(after).toContain('# kept');
  },
);

it.each(['a: b # c', '*x', '007', 'null', "o'neil", 'Zoë'])('keeps the name %j as text', (name) => {
  expect(accountsIn(withAccount('', { ...BEN, name }) ?? '')).toMatchObject({ value: [{ name }] });
});

it('removes the list with its last account', () => {
  const header = '    header: {user: X}\n';
  expect(withoutAccount(HEAD + ANA + header, 0)).toBe(HEAD.replace('    accounts:\n', header));
});

it('rejects an edit that would break an alias', () => {
  const shared = `${HEAD}    - {name: a, password: &p old}\n    - {name: b, password: *p}\n`;
  expect(withPassword(shared, 0, HASH)).toBeNull();
  expect(withoutAccount(shared, 0)).toBeNull();
});

it.each([
  ['a: [', 'is not valid YAML'],
  ['- a', 'is not a YAML map'],
  ['access: {accounts: ana}', 'has an invalid value at access.accounts'],
])('rejects %j', (text, error) => {
  expect(accountsIn(text)).toEqual({ ok: false, error });
});
