import type { Readable, Writable } from 'node:stream';
import { MAX_FILE_BYTES, NOT_UTF8, TOO_LARGE, decodeText, withoutFinalLines } from '../config/files.ts';
import { type Result, err, ok } from '../util/result.ts';

export type Terminal = Readable & { setRawMode(raw: boolean): unknown };

export const isTerminal = (input: Readable): input is Terminal =>
  'isTTY' in input && input.isTTY === true && 'setRawMode' in input;

/** Reads a secret from a pipe or a redirected file, without the line breaks that `echo` and editors add. */
export async function readPiped(input: AsyncIterable<Buffer | string>): Promise<Result<string, string>> {
  const chunks: Buffer[] = [];
  let total = 0;
  for await (const chunk of input) {
    total += Buffer.byteLength(chunk);
    if (total > MAX_FILE_BYTES) return err(`cannot read standard input: ${TOO_LARGE}; pass only the secret`);
    chunks.push(Buffer.from(chunk));
  }
  try {
    return ok(withoutFinalLines(decodeText(Buffer.concat(chunks))));
  } catch {
    return err(`cannot read standard input: ${NOT_UTF8}`);
  }
}

const ENTER = /^[\r\n]$/;
const BACKSPACE = /^[\u007f\b]$/;
/** Ctrl-U. */
const CLEAR_LINE = '\u0015';
/** Ctrl-C and Ctrl-D. In raw mode the terminal passes them through instead of generating SIGINT and EOF. */
const CANCEL_KEYS: readonly string[] = ['\u0003', '\u0004'];

/** Reads a line without echoing it. Resolves to null if the user cancels. */
export function promptHidden(terminal: Terminal, prompt: Writable, question: string): Promise<string | null> {
  prompt.write(question);
  terminal.setEncoding('utf8');
  terminal.setRawMode(true);
  return new Promise((resolve) => {
    let typed: string[] = [];
    const finish = (line: string | null, rest = ''): void => {
      terminal.off('data', onData);
      terminal.off('end', cancel);
      terminal.setRawMode(false);
      terminal.pause();
      if (rest !== '') terminal.unshift(rest, 'utf8');
      prompt.write('\n');
      resolve(line);
    };
    const cancel = (): void => finish(null);
    const onData = (chunk: string): void => {
      const letters = Array.from(chunk);
      for (const [index, letter] of letters.entries()) {
        if (CANCEL_KEYS.includes(letter)) return cancel();
        if (ENTER.test(letter)) return finish(typed.join(''), letters.slice(index + 1).join(''));
        if (BACKSPACE.test(letter)) typed.pop();
        else if (letter === CLEAR_LINE) typed = [];
        else typed.push(letter);
      }
    };
    terminal.on('data', onData);
    terminal.on('end', cancel);
    terminal.resume();
  });
}
