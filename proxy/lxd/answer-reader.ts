/** Incremental parser for one HTTP/1.1 response (RFC 9112). Ambiguous responses are rejected. */

export type Head = {
  status: number;
  contentType: string;
  etag: string | null;
  /** The `Date` header, or null if it is missing. */
  date: string | null;
};

type Framed = 'sized' | 'chunk' | 'until-closed';
type Lined = 'status' | 'header' | 'chunk-size' | 'chunk-end' | 'trailer';

/** A plain object without closures, because hundreds are created per second. */
export type AnswerReader = Head & {
  next: Framed | Lined | 'nothing';
  /** True if the connection can be reused for another request. */
  staysOpen: boolean;
  isChunked: boolean;
  /** Remaining bytes of the body or chunk. Null if the length is unknown. */
  left: number | null;
  /** An incomplete line that continues in the next read. */
  begun: string;
  /** Bytes of header and framing lines since the last body data. */
  lineBytes: number;
};

/** LXD's headers total a few hundred bytes. */
const MOST_LINE_BYTES = 16 * 1024;
const LINE_FEED = 0x0a;
const VERSION = 'HTTP/1.';
const STATUS_LINE = /^HTTP\/1\.([01]) ([1-9]\d\d)(?: |$)/;
const HEADER_NAME = /^[\w!#$%&'*+.^`|~-]+$/;
const LENGTH = /^\d{1,15}$/;
const CHUNK_SIZE = /^([\da-f]{1,12})(?:[ \t]*;|$)/i;

/** Returns true if the text is a valid header value and cannot inject a line break. */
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

/**
 * Parses the next bytes. `onBody` receives views into `bytes`, not copies. Returns a parse error, or null.
 */
export function readBytes(
  reader: AnswerReader,
  bytes: Buffer,
  onBody: (piece: Buffer) => void,
): string | null {
  let at = 0;
  while (at < bytes.length) {
    const { next } = reader;
    if (next === 'nothing') {
      // Extra bytes would be mistaken for the response to the next request.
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
    if (reader.lineBytes > MOST_LINE_BYTES) return 'the headers are too long';
    const line = reader.begun + bytes.toString('latin1', at, end);
    at = end;
    if (next === 'status' && !VERSION.startsWith(line.slice(0, VERSION.length)))
      return 'the status line is missing';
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
      return status === undefined ? 'the status line is missing' : null;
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
      return line === '' ? null : 'a chunk exceeds its declared size';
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
      if (reader.left !== null || !LENGTH.test(value)) return 'Content-Length is invalid or repeated';
      reader.left = Number(value);
      break;
    case 'transfer-encoding':
      if (reader.isChunked || value.toLowerCase() !== 'chunked') return 'Transfer-Encoding is not chunked';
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
  if (status === 101) return 'unexpected protocol switch';
  if (isChunked && left !== null) return 'both Content-Length and Transfer-Encoding are set';
  // The final response follows a 1xx response.
  if (status < 200) Object.assign(reader, createAnswerReader(), { lineBytes });
  else if (status === 204 || status === 304 || left === 0) reader.next = 'nothing';
  else if (isChunked) reader.next = 'chunk-size';
  else if (left !== null) reader.next = 'sized';
  else [reader.next, reader.staysOpen] = ['until-closed', false];
  return null;
}
