import {
  chmodSync,
  chownSync,
  existsSync,
  lstatSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { isCommandOf } from '#testing/commands.ts';
import { cheapHash } from '../auth/testing/cheap-hash.ts';
import { openTokens } from '../auth/tokens.ts';
import { systemFiles } from '../config/files.ts';
import { parseConfig } from '../config/parse-config.ts';
import { openStore } from '../history/open.ts';
import { parseCommandLine } from './command-line.ts';
import { userCommand } from './user.ts';

let cwd: string;
let file: string;
let hashes: Map<string, string>;
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), 'rollcall-user-'));
  file = join(cwd, 'rollcall.yaml');
  hashes = new Map();
});
afterEach(() => rmSync(cwd, { recursive: true }));

function user(args: string, input = 'correct horse\n') {
  const line = parseCommandLine(['user', ...args.split(' ')], '1.0.0');
  if (line.kind !== 'run' || !isCommandOf('user ', line.command))
    throw new Error(`not a user command: ${args}`);
  const hash = async (password: string): Promise<string> => {
    const result = cheapHash(password);
    hashes.set(result, password);
    return result;
  };
  const stdin = Readable.from([input]);
  return userCommand(line.command, {
    given: line.given,
    env: { ROLLCALL_DATA: cwd },
    cwd,
    stdin,
    prompt: new PassThrough(),
    hash,
  });
}

/** The accounts that the server would load, with the password that each hash was created from. */
function accounts() {
  const result = parseConfig({ env: {}, flags: {}, cwd, files: systemFiles, nowMs: 0 });
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.config.access?.accounts.map(({ name, role, password }) => [name, role, hashes.get(password)]);
}

it('creates a private file with the first account', async () => {
  const output = await user('add ana --role operator');
  expect(output).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('Login is now required') });
  expect(accounts()).toEqual([['ana', 'operator', 'correct horse']]);
  expect(statSync(file).mode & 0o777).toBe(0o600);
});

it('lists, changes and removes accounts', async () => {
  await user('add ana --role operator');
  await user('add ben');
  expect((await user('list')).stdout).toBe(
    'name  role      clusters\nana   operator  all\nben   viewer    all\n',
  );
  await user('passwd ben', 'battery staple\r\n');
  await user('remove ana');
  expect(accounts()).toEqual([['ben', 'viewer', 'battery staple']]);
});

it.each([
  ['add ana', 'already exists'],
  ['add ben --role admin', '--role must be viewer or operator'],
  ['add ben --clusters nowhere', 'not a configured cluster'],
  ['add ben --clusters ,', 'names no cluster'],
  [`add ${'b'.repeat(65)}`, 'not a valid account name'],
  ['add b\u001bn', 'not a valid account name'],
  ['passwd ben', 'has no account "ben"'],
  ['remove ben', 'has no account "ben"'],
  ['remove ana', 'is the only account'],
  ['list --config missing.yaml', 'no such file'],
])('rejects %j before it reads a password', async (args, message) => {
  await user('add ana');
  const before = readFileSync(file, 'utf8');
  expect(await user(args, '')).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(message) });
  expect(readFileSync(file, 'utf8')).toBe(before);
});

it('writes nothing if the password is too short', async () => {
  expect((await user('add ana', 'short\n')).exitCode).toBe(1);
  expect(existsSync(file)).toBe(false);
});

it('keeps the link, mode, owner, byte order mark and line endings of the file', async () => {
  const target = join(cwd, 'real.yaml');
  const before = '\ufeff# Büro\r\nlisten: 0.0.0.0:8484\r\n';
  writeFileSync(target, before);
  chmodSync(target, 0o640);
  if (process.getuid?.() === 0) chownSync(target, 1234, 5678);
  const { mode, uid, gid } = statSync(target);
  symlinkSync(target, file);
  expect((await user('add ana')).exitCode).toBe(0);
  expect(lstatSync(file).isSymbolicLink()).toBe(true);
  expect(statSync(target)).toMatchObject({ mode, uid, gid });
  expect(readFileSync(target, 'utf8')).toContain(`${before}access:\r\n`);
  expect(accounts()).toHaveLength(1);
});

it('does not change a file in another encoding', async () => {
  writeFileSync(file, '# Büro\n', 'latin1');
  expect((await user('add ana')).stderr).toContain('save it as UTF-8');
  expect(readFileSync(file, 'latin1')).toBe('# Büro\n');
});

it('reports other problems that keep the change from taking effect', async () => {
  writeFileSync(file, 'lisen: x\n');
  expect(await user('add ana')).toMatchObject({
    stdout: expect.stringContaining('only after you correct'),
    stderr: expect.stringContaining('lisen'),
  });
});

describe('removing an account with tokens', () => {
  const TOKEN = { clusters: 'all', role: 'operator', expiresAtMs: null } as const;
  const LINK = { ...TOKEN, role: null };

  /** Returns the output, and the names of the tokens and display links that are still valid. */
  async function removeBen(otherLogin = '') {
    await user('add ana --role operator');
    await user('add ben --role operator');
    writeFileSync(file, readFileSync(file, 'utf8') + otherLogin);
    const opened = await openStore(join(cwd, 'rollcall.db'));
    if (!opened.ok) throw new Error(opened.error.message);
    const load = () => openTokens({ store: opened.value, onError: () => {}, now: Date.now });
    const tokens = await load();
    const deploy = await tokens.create({ ...TOKEN, name: 'deploy' }, { by: 'account', name: 'ben' });
    if (!deploy.ok) throw new Error(deploy.error.kind);
    await tokens.create(
      { ...LINK, name: 'derived' },
      { by: 'token', name: 'deploy' },
      deploy.value.issued.id,
    );
    await tokens.create({ ...LINK, name: 'lobby' }, { by: 'account', name: 'ben' });
    const unmarked = { ...deploy.value.issued, id: 'no-login-method', name: 'unmarked', tokenSha256: '' };
    await opened.value.putToken(unmarked, 0);
    await tokens.create({ ...TOKEN, name: 'of-ana' }, { by: 'account', name: 'ana' });
    await tokens.create({ ...TOKEN, name: 'of-cli' }, null);
    const { stdout } = await user('remove ben');
    const valid = (await load()).list()?.filter(({ revokedAtMs }) => revokedAtMs === null);
    const log = await opened.value.audit({ fromMs: 0, toMs: Date.now() + 1, limit: 10 });
    await opened.value.close();
    return { stdout, audit: log.ok ? log.value.items : [], valid: valid?.map(({ name }) => name).toSorted() };
  }

  it('revokes and names its API tokens, and names the display links that stay', async () => {
    const { stdout, valid } = await removeBen();
    expect(valid).toEqual(['lobby', 'of-ana', 'of-cli']);
    expect(stdout.match(/(?<=^Revoked .*")\w+/gm)?.toSorted()).toEqual(['deploy', 'derived', 'unmarked']);
    expect(stdout).toMatch(/"lobby".* stays valid/);
  });

  it('writes each token and display link that ended to the audit log', async () => {
    const { audit } = await removeBen();
    expect(audit.map(({ kind, detail }) => `${kind} ${detail}`).toSorted()).toEqual([
      'display-link-revoked derived, for all clusters',
      'token-revoked deploy, operator, for all clusters',
      'token-revoked unmarked, operator, for all clusters',
    ]);
  });

  it('keeps and names a token that may belong to another user with the same name', async () => {
    const { stdout, valid } = await removeBen(
      '  header: { name: X-User, from: [127.0.0.1], operators: [ben] }\n',
    );
    expect(valid).toEqual(['lobby', 'of-ana', 'of-cli', 'unmarked']);
    expect(stdout).toMatch(/"unmarked".* stays valid/);
  });
});

it.each(['list', 'add bob'])(
  'user %s rejects a file with CR line endings, and leaves it as it is',
  async (args) => {
    const text = '# accounts\raccess:\r  accounts: []\r';
    writeFileSync(file, text);
    expect(await user(args)).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining('CR line endings'),
    });
    expect(readFileSync(file, 'utf8')).toBe(text);
  },
);
