import { createReadStream } from 'node:fs';

/**
 * Yields the lines of a file without line endings. `node:readline` is unsuitable because it also splits at
 * U+2028, which is valid inside JSON.
 * @throws File system errors, such as ENOENT.
 */
export async function* readLines(file: string): AsyncGenerator<string> {
  let rest = '';
  for await (const chunk of createReadStream(file, 'utf8')) {
    const lines = `${rest}${String(chunk)}`.split('\n');
    rest = lines.pop() ?? '';
    yield* lines;
  }
  if (rest !== '') yield rest;
}
