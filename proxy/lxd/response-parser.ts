/** Incremental parser for one HTTP/1.1 response (RFC 9112). Ambiguous responses are rejected. */

export type ResponseHead = {
  status: number;
  contentType: string;
  etag: string | null;
  /** The `Date` header, or null if it is missing. */
  date: string | null;
};

type BodyState = 'sized' | 'chunk' | 'until-closed';
type LineState = 'status' | 'header' | 'chunk-size' | 'chunk-end' | 'trailer';

/** The parser state. It is a plain object without closures, because hundreds are created per second. */
export type ResponseParser = ResponseHead & {
  next: BodyState | LineState | 'nothing';
  /** True if the connection can be reused for another request. */
  keepAlive: boolean;
  isChunked: boolean;
  /** Remaining bytes of the body or chunk. Null if the length is unknown. */
  remaining: number | null;
  /** An incomplete line that continues in the next read. */
  partialLine: string;
  /** Bytes of header and framing lines since the last body data. */
  lineBytes: number;
};

/** This limit is generous, because LXD's headers total only a few hundred bytes. */
const MAX_LINE_BYTES = 16 * 1024;
const LINE_FEED = 0x0a;
const VERSION = 'HTTP/1.';
const STATUS_LINE = /^HTTP\/1\.([01]) ([1-9]\d\d)(?: |$)/;
const HEADER_NAME = /^[\w!#$%&'*+.^`|~-]+$/;
const LENGTH = /^\d{1,15}$/;
const CHUNK_SIZE = /^([\da-f]{1,12})(?:[ \t]*;|$)/i;

/** Returns true if the text is a valid header value and cannot inject a line break. */
export const isHeaderValue = (text: string): boolean => /^[\t -~\u0080-\u00ff]*$/.test(text);

export const createResponseParser = (): ResponseParser => ({
  status: 0,
  contentType: '',
  etag: null,
  date: null,
  next: 'status',
  keepAlive: true,
  isChunked: false,
  remaining: null,
  partialLine: '',
  lineBytes: 0,
});

/**
 * Parses the next bytes. `onBody` receives views into `bytes`, not copies. Returns a parse error, or null.
 */
export function readBytes(
  parser: ResponseParser,
  bytes: Buffer,
  onBody: (piece: Buffer) => void,
): string | null {
  let at = 0;
  while (at < bytes.length) {
    const { next } = parser;
    if (next === 'nothing') {
      // Extra bytes would be mistaken for the response to the next request.
      parser.keepAlive = false;
      return null;
    }
    if (next === 'sized' || next === 'chunk' || next === 'until-closed') {
      const end = Math.min(bytes.length, at + (parser.remaining ?? Infinity));
      onBody(bytes.subarray(at, end));
      if (parser.remaining !== null) parser.remaining -= end - at;
      if (parser.remaining === 0) parser.next = next === 'chunk' ? 'chunk-end' : 'nothing';
      parser.lineBytes = 0;
      at = end;
      continue;
    }
    const feedAt = bytes.indexOf(LINE_FEED, at);
    const end = feedAt < 0 ? bytes.length : feedAt + 1;
    parser.lineBytes += end - at;
    if (parser.lineBytes > MAX_LINE_BYTES) return 'the headers are too long';
    const line = parser.partialLine + bytes.toString('latin1', at, end);
    at = end;
    if (next === 'status' && !VERSION.startsWith(line.slice(0, VERSION.length)))
      return 'the status line is missing';
    parser.partialLine = feedAt < 0 ? line : '';
    if (feedAt < 0) return null;
    const fault = line.endsWith('\r\n')
      ? readLine(parser, next, line.slice(0, -2))
      : 'a line ends with LF instead of CRLF';
    if (fault !== null) return fault;
  }
  return null;
}

function readLine(parser: ResponseParser, kind: LineState, line: string): string | null {
  switch (kind) {
    case 'status': {
      const [, minor, status] = STATUS_LINE.exec(line) ?? [];
      parser.status = Number(status);
      parser.keepAlive = minor === '1';
      parser.next = 'header';
      return status === undefined ? 'the status line is missing' : null;
    }
    case 'header':
      return line === '' ? beginBody(parser) : readHeader(parser, line);
    case 'chunk-size': {
      const size = CHUNK_SIZE.exec(line)?.[1];
      if (size === undefined) return 'a chunk has no size';
      parser.remaining = Number.parseInt(size, 16);
      parser.next = parser.remaining === 0 ? 'trailer' : 'chunk';
      return null;
    }
    case 'chunk-end':
      parser.next = 'chunk-size';
      return line === '' ? null : 'a chunk exceeds its declared size';
    case 'trailer':
      if (line === '') parser.next = 'nothing';
      return null;
  }
}

function readHeader(parser: ResponseParser, line: string): string | null {
  const colonAt = line.indexOf(':');
  const name = line.slice(0, Math.max(0, colonAt));
  if (!HEADER_NAME.test(name)) return 'a header has no name';
  const value = line.slice(colonAt + 1).trim();
  if (!isHeaderValue(value)) return 'a header has a control character';
  switch (name.toLowerCase()) {
    case 'content-length':
      if (parser.remaining !== null || !LENGTH.test(value)) return 'Content-Length is invalid or repeated';
      parser.remaining = Number(value);
      break;
    case 'transfer-encoding':
      if (parser.isChunked || value.toLowerCase() !== 'chunked') return 'Transfer-Encoding is not chunked';
      parser.isChunked = true;
      break;
    case 'connection':
      if (/\bclose\b/i.test(value)) parser.keepAlive = false;
      break;
    case 'content-type':
      parser.contentType ||= value;
      break;
    case 'etag':
      parser.etag ??= value;
      break;
    case 'date':
      parser.date ??= value;
      break;
    default:
  }
  return null;
}

function beginBody(parser: ResponseParser): string | null {
  const { status, isChunked, remaining, lineBytes } = parser;
  if (status === 101) return 'unexpected protocol switch';
  if (isChunked && remaining !== null) return 'both Content-Length and Transfer-Encoding are set';
  // Skip a 1xx response, because the final response follows it.
  if (status < 200) Object.assign(parser, createResponseParser(), { lineBytes });
  else if (status === 204 || status === 304 || remaining === 0) parser.next = 'nothing';
  else if (isChunked) parser.next = 'chunk-size';
  else if (remaining !== null) parser.next = 'sized';
  else [parser.next, parser.keepAlive] = ['until-closed', false];
  return null;
}
