import type { Readable, Writable } from 'node:stream';
import { MAX_PASSWORD } from '../auth/account.ts';
import { hashPassword } from '../auth/password-hash.ts';
import { type Parsed, invalid } from '../config/values.ts';
import { type Result, err, ok } from '../util/result.ts';
import { EXIT, type Output, successOutput, errorOutput } from './output.ts';
import { type Terminal, promptHidden, isTerminal, readPiped } from './secret-prompt.ts';

const MIN_PASSWORD_LENGTH = 10;

/** Tests override `hash` because real hashing takes several hundred milliseconds. */
export type PasswordInput = {
  stdin: Readable;
  prompt: Writable;
  hash?: (password: string) => Promise<string>;
};

/** Runs `rollcall passwd`. Only the hash goes to stdout, so it can be redirected to a file. */
export async function passwdCommand(input: PasswordInput): Promise<Output> {
  const hash = await readPasswordHash(input);
  return hash.ok ? successOutput(`${hash.value}\n`) : errorOutput(hash.error, EXIT.failed);
}

/** Prompts for a new password, or reads it from a pipe, and returns its hash. */
export async function readPasswordHash({
  stdin,
  prompt,
  hash = hashPassword,
}: PasswordInput): Promise<Result<string, string>> {
  const input = isTerminal(stdin) ? await promptTwice(stdin, prompt) : await readPiped(stdin);
  if (!input.ok) return input;
  const password = parsePassword(input.value);
  return password.ok ? ok(await hash(password.value)) : err(`${password.what}; ${password.remedy}`);
}

export function parsePassword(password: string): Parsed<string> {
  // A terminal in another encoding sends bytes that are read as the replacement character.
  if (password.includes('\ufffd'))
    return invalid('the encoding of the password is not UTF-8', 'set the terminal to UTF-8');
  const length = Array.from(password).length;
  if (length < MIN_PASSWORD_LENGTH)
    return invalid(`the password has ${length} characters`, `choose one of at least ${MIN_PASSWORD_LENGTH}`);
  if (password.length > MAX_PASSWORD)
    return invalid(`the password has ${length} characters`, `choose one of at most ${MAX_PASSWORD}`);
  return /\p{Cc}/u.test(password)
    ? invalid('the password contains a line break or another control character', 'enter it on one line')
    : { ok: true, value: password };
}

async function promptTwice(terminal: Terminal, prompt: Writable): Promise<Result<string, string>> {
  const first = await promptHidden(terminal, prompt, 'Password: ');
  if (first === null) return err('no password was entered');
  const second = await promptHidden(terminal, prompt, 'Repeat password: ');
  if (second === null) return err('no password was entered');
  return first === second ? ok(first) : err('the passwords do not match; try again');
}
