import { PassThrough, Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { createVerifier, parsePasswordHash } from '../auth/password-hash.ts';
import type { Output } from './output.ts';
import { passwdCommand } from './passwd.ts';

/** A fake hash that reveals its input, because most tests only check which password was hashed. */
const hash = async (password: string): Promise<string> => `hash of ${JSON.stringify(password)}`;

/** A fake terminal that records its output and raw mode (which disables echo). */
function terminal() {
  const stdin = Object.assign(new PassThrough(), {
    isTTY: true,
    raw: [] as boolean[],
    setRawMode(on: boolean) {
      this.raw.push(on);
    },
  });
  const prompt = new PassThrough();
  let shown = '';
  prompt.on('data', (chunk: Buffer) => (shown += chunk.toString()));
  return { stdin, prompt, shown: () => shown };
}

async function typed(...keys: string[]): Promise<Output & { shown: string; raw: boolean[] }> {
  const { stdin, prompt, shown } = terminal();
  const ended = passwdCommand({ stdin, prompt, hash });
  for (const key of keys) stdin.write(key);
  const output = await ended;
  return { ...output, shown: shown(), raw: stdin.raw };
}

const piped = (text: string) =>
  passwdCommand({ stdin: Readable.from([Buffer.from(text)]), prompt: new PassThrough(), hash });

async function expectHashOf({ stdout, exitCode }: Output, password: string): Promise<void> {
  expect([exitCode, stdout]).toEqual([0, `${await hash(password)}\n`]);
}

it('prints a hash that verifies the password', async () => {
  const stdin = Readable.from([Buffer.from('correct horse\n')]);
  const { exitCode, stdout } = await passwdCommand({ stdin, prompt: new PassThrough() });
  expect([exitCode, stdout]).toEqual([0, expect.stringMatching(/^\$scrypt\$[^\n]*\n$/)]);
  const printed = parsePasswordHash(stdout.trimEnd());
  const { verify } = createVerifier({ maxWaiting: 1 });
  expect(printed && (await verify('correct horse', printed))).toEqual({ ok: true, value: true });
});

describe('at a terminal', () => {
  it('prompts twice without echoing input', async () => {
    const output = await typed('correct horse\r', 'correct horse\r');
    await expectHashOf(output, 'correct horse');
    expect(output.shown).toBe('Password: \nRepeat password: \n');
    expect(output.raw).toEqual([true, false, true, false]);
  });

  it('accepts typed or pasted input and handles corrections', async () => {
    await expectHashOf(await typed('wrong\u0015correct horsf\u007fe\ncorrect horse\n'), 'correct horse');
    await expectHashOf(
      await typed(...Array.from('correct 🐎 horse\rcorrect 🐎 horse\r')),
      'correct 🐎 horse',
    );
  });

  it.each([
    [['correct horse\r', 'correct house\r'], 'rollcall: the passwords do not match; try again\n'],
    [['correct\u0003'], 'rollcall: no password was entered\n'],
    [['correct horse\r', '\u0004'], 'rollcall: no password was entered\n'],
    [['123456789\r', '123456789\r'], 'rollcall: the password has 9 characters; choose one of at least 10\n'],
  ])('%j ends without a hash', async (keys, stderr) => {
    const output = await typed(...keys);
    expect(output).toMatchObject({ exitCode: 1, stdout: '', stderr });
    expect(output.raw.at(-1)).toBe(false);
  });
});

describe('from a file', () => {
  it('reads one line', async () => {
    await expectHashOf(await piped('correct horse\n'), 'correct horse');
    await expectHashOf(await piped('correct horse'), 'correct horse');
    await expectHashOf(await piped(' correct horse \r\n'), ' correct horse ');
  });

  it.each(['', '\n', 'too short', '🐎🐎🐎🐎🐎🐎🐎🐎🐎', 'correct horse\ncorrect horse\n', 'x'.repeat(513)])(
    'creates no hash from %j',
    async (text) => {
      const output = await piped(text);
      expect(output).toMatchObject({ exitCode: 1, stdout: '' });
      expect(output.stderr).toMatch(/^rollcall: the password [^\n]*; [^\n]*\n$/);
    },
  );
});

it('reads a password file with a BOM and CRLF', async () => {
  await expectHashOf(await piped('\ufeffgrüne Wiese 12\r\n'), 'grüne Wiese 12');
});

it.each([
  ['UTF-8', Buffer.from('grüne Wiese 12\r\n', 'latin1')],
  ['UTF-16', Buffer.from('\ufeffcorrect horse\r\n', 'utf16le')],
  ['too large', Buffer.alloc(2 ** 21, 'x')],
])('rejects input with an error that says %s', async (what, bytes) => {
  const output = await passwdCommand({ stdin: Readable.from([bytes]), prompt: new PassThrough(), hash });
  expect(output).toMatchObject({ exitCode: 1, stderr: expect.stringContaining(what) });
});
