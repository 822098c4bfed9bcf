import { encodingOf } from './files.ts';

/**
 * Reverses `decodeText`: encodes `text` with the encoding, byte order mark and CR line endings of `old`. Returns null
 * if a changed line has bytes that could not be decoded.
 */
export function encodeLike(old: Buffer, text: string): Buffer | null {
  const encoding = encodingOf(old);
  const before = new TextDecoder(encoding, { ignoreBOM: true }).decode(old);
  const usesCr = before.includes('\r') && !before.includes('\n');
  const after = (before.startsWith('\ufeff') ? '\ufeff' : '') + (usesCr ? text.replaceAll('\n', '\r') : text);
  if (encoding === 'utf-8') return withOriginalBytes(old, after);
  const bytes = Buffer.from(after, 'utf16le');
  return encoding === 'utf-16le' ? bytes : bytes.swap16();
}

const LINE_BREAK = /([\r\n])/;

/** Copies the lines that are not UTF-8, such as a comment in a Windows code page, from the old file. */
function withOriginalBytes(old: Buffer, text: string): Buffer | null {
  const unused = old
    .toString('latin1')
    .split(LINE_BREAK)
    .map((line) => Buffer.from(line, 'latin1'));
  const lines = text.split(LINE_BREAK).map((line) => {
    if (!line.includes('\ufffd')) return Buffer.from(line);
    const index = unused.findIndex((bytes) => bytes.toString() === line);
    return unused.splice(0, index + 1).at(-1);
  });
  return lines.every((line) => line !== undefined) ? Buffer.concat(lines) : null;
}
