import { createReadStream } from 'node:fs';
import { NOT_UTF8, decodeText } from '#core/config/files.ts';

const MAX_LINE_MIB = 32;
const LINE_FEED = 0x0a;
/** Files that are easily mistaken for an export, by their first bytes. */
const OTHER_FORMATS: readonly [signature: string, problem: string][] = [
  [
    'SQLite format 3\0',
    'this is a backup, not an export; to restore it, follow the steps in docs/history.md',
  ],
  ['\u001F\u008B', 'the file is compressed; decompress it with gunzip'],
];

/**
 * Yields the lines of a UTF-8 file without line endings and byte order mark. `node:readline` is unsuitable
 * because it has no length limit and also splits at U+2028, which is valid inside JSON.
 * @throws File system errors, and errors with the number of a line that is too long or not UTF-8.
 */
export async function* readLines(file: string): AsyncGenerator<string> {
  let parts: Buffer[] = [];
  let [lineNumber, length] = [1, 0];
  const append = (part: Buffer): void => {
    parts.push(part);
    length += part.length;
    if (length > MAX_LINE_MIB * 2 ** 20)
      throw new Error(`line ${lineNumber}: longer than ${MAX_LINE_MIB} MiB; an export has one row per line`);
  };
  const takeLine = (): string => {
    const line = decode(Buffer.concat(parts), lineNumber);
    [parts, length] = [[], 0];
    lineNumber += 1;
    return line;
  };
  const chunks: AsyncIterable<Buffer> = createReadStream(file);
  for await (const chunk of chunks) {
    let start = 0;
    for (let end = chunk.indexOf(LINE_FEED); end >= 0; end = chunk.indexOf(LINE_FEED, start)) {
      append(chunk.subarray(start, end));
      yield takeLine();
      start = end + 1;
    }
    append(chunk.subarray(start));
  }
  if (length > 0) yield takeLine();
}

function decode(bytes: Buffer, lineNumber: number): string {
  if (lineNumber === 1)
    for (const [signature, problem] of OTHER_FORMATS)
      if (bytes.toString('latin1', 0, signature.length) === signature) throw new Error(problem);
  try {
    return decodeText(bytes).replace(/\r$/, '');
  } catch {
    throw new Error(`line ${lineNumber}: ${NOT_UTF8}`);
  }
}
