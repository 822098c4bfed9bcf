/** Reads one answer of HTTP/1.1 as its bytes arrive, by RFC 9112. What could be read in two ways is refused. Pure. */

/** What we use of the head of an answer. */
export type Head = {
  status: number;
  contentType: string;
  etag: string | null;
  /** The server's own time when it began to answer, as HTTP writes it; null: it does not tell. */
  date: string | null;
};

type Framed = 'sized' | 'chunk' | 'until-closed';
type Lined = 'status' | 'header' | 'chunk-size' | 'chunk-end' | 'trailer';

/** One is made for each request, hundreds a second: so it is one object, and no closures. */
export type AnswerReader = Head & {
  /** What comes next. */
  next: Framed | Lined | 'nothing';
  /** Whether the connection is good for another request after it. */
  staysOpen: boolean;
  isChunked: boolean;
  /** Bytes of the body or the chunk that are still to come; null: no length was told. */
  left: number | null;
  /** The beginning of a line that goes on in the next bytes. */
  begun: string;
  /** Bytes of lines since the last of the body. */
  lineBytes: number;
};

/** LXD's heads have some hundred bytes. */
const MOST_LINE_BYTES = 16 * 1024;
const LINE_FEED = 0x0a;
const VERSION = 'HTTP/1.';
const STATUS_LINE = /^HTTP\/1\.([01]) ([1-9]\d\d)(?: |$)/;
const HEADER_NAME = /^[\w!#$%&'*+.^`|~-]+$/;
const LENGTH = /^\d{1,15}$/;
const CHUNK_SIZE = /^([\da-f]{1,12})(?:[ \t]*;|$)/i;

/** Whether it can stand in a header, and can't end its line there. */
export const isHeaderValue = (text: string): boolean => /^[\t -~\u0080-\u00ff]*$/.test(text);

export const createAnswerReader = (): AnswerReader => ({
  status: 0,
  contentType: '',
  etag: null,
  date: null,
  next: 'status',
  staysOpen: true,
  isChunked: false,
  left: null,
  begun: '',
  lineBytes: 0,
});

/** Reads on. `onBody` gets parts of `bytes` themselves, and no copies. Gives what is wrong with the answer; null: nothing so far. */
export function readBytes(
  reader: AnswerReader,
  bytes: Buffer,
  onBody: (piece: Buffer) => void,
): string | null {
  let at = 0;
  while (at < bytes.length) {
    const { next } = reader;
    if (next === 'nothing') {
      // They would pass for the answer to the next request.
      reader.staysOpen = false;
      return null;
    }
    if (next === 'sized' || next === 'chunk' || next === 'until-closed') {
      const end = Math.min(bytes.length, at + (reader.left ?? Infinity));
      onBody(bytes.subarray(at, end));
      if (reader.left !== null) reader.left -= end - at;
      if (reader.left === 0) reader.next = next === 'chunk' ? 'chunk-end' : 'nothing';
      reader.lineBytes = 0;
      at = end;
      continue;
    }
    const feedAt = bytes.indexOf(LINE_FEED, at);
    const end = feedAt < 0 ? bytes.length : feedAt + 1;
    reader.lineBytes += end - at;
    if (reader.lineBytes > MOST_LINE_BYTES) return 'its head is too long';
    const line = reader.begun + bytes.toString('latin1', at, end);
    at = end;
    if (next === 'status' && !VERSION.startsWith(line.slice(0, VERSION.length)))
      return 'it has no status line';
    reader.begun = feedAt < 0 ? line : '';
    if (feedAt < 0) return null;
    const fault = line.endsWith('\r\n')
      ? readLine(reader, next, line.slice(0, -2))
      : 'a line ends without CR';
    if (fault !== null) return fault;
  }
  return null;
}

function readLine(reader: AnswerReader, kind: Lined, line: string): string | null {
  switch (kind) {
    case 'status': {
      const [, minor, status] = STATUS_LINE.exec(line) ?? [];
      reader.status = Number(status);
      reader.staysOpen = minor === '1';
      reader.next = 'header';
      return status === undefined ? 'it has no status line' : null;
    }
    case 'header':
      return line === '' ? beginBody(reader) : readHeader(reader, line);
    case 'chunk-size': {
      const size = CHUNK_SIZE.exec(line)?.[1];
      if (size === undefined) return 'a chunk has no size';
      reader.left = Number.parseInt(size, 16);
      reader.next = reader.left === 0 ? 'trailer' : 'chunk';
      return null;
    }
    case 'chunk-end':
      reader.next = 'chunk-size';
      return line === '' ? null : 'a chunk is longer than it says';
    case 'trailer':
      if (line === '') reader.next = 'nothing';
      return null;
  }
}

function readHeader(reader: AnswerReader, line: string): string | null {
  const colonAt = line.indexOf(':');
  const name = line.slice(0, Math.max(0, colonAt));
  if (!HEADER_NAME.test(name)) return 'a header has no name';
  const value = line.slice(colonAt + 1).trim();
  if (!isHeaderValue(value)) return 'a header has a control character';
  switch (name.toLowerCase()) {
    case 'content-length':
      if (reader.left !== null || !LENGTH.test(value)) return 'its length is not one number';
      reader.left = Number(value);
      break;
    case 'transfer-encoding':
      if (reader.isChunked || value.toLowerCase() !== 'chunked')
        return 'its encoding is another than chunked';
      reader.isChunked = true;
      break;
    case 'connection':
      if (/\bclose\b/i.test(value)) reader.staysOpen = false;
      break;
    case 'content-type':
      reader.contentType ||= value;
      break;
    case 'etag':
      reader.etag ??= value;
      break;
    case 'date':
      reader.date ??= value;
      break;
    default:
  }
  return null;
}

function beginBody(reader: AnswerReader): string | null {
  const { status, isChunked, left, lineBytes } = reader;
  if (status === 101) return 'it changes to another protocol';
  if (isChunked && left !== null) return 'it has both a length and chunks';
  // The answer itself follows.
  if (status < 200) Object.assign(reader, createAnswerReader(), { lineBytes });
  else if (status === 204 || status === 304 || left === 0) reader.next = 'nothing';
  else if (isChunked) reader.next = 'chunk-size';
  else if (left !== null) reader.next = 'sized';
  else [reader.next, reader.staysOpen] = ['until-closed', false];
  return null;
}
