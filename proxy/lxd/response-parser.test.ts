import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createResponseParser, readBytes } from './response-parser.ts';

/** Parses a response that arrives in chunks of these sizes, repeated cyclically. */
function read(text: string, sizes: readonly number[] = [Infinity]) {
  const bytes = Buffer.from(text, 'latin1');
  const reader = createResponseParser();
  let [body, fault]: [string, string | null] = ['', null];
  const onBody = (piece: Buffer): void => void (body += piece.toString('latin1'));
  for (let at = 0, turn = 0; at < bytes.length && fault === null; turn += 1) {
    const size = sizes[turn % sizes.length] ?? 1;
    fault = readBytes(reader, bytes.subarray(at, at + size), onBody);
    at += size;
  }
  return { ...reader, body, fault };
}

const OK = 'HTTP/1.1 200 OK\r\n';
const CHUNKED = `${OK}Transfer-Encoding: chunked\r\n\r\n`;

const pieceSizes = fc.array(fc.integer({ min: 1, max: 80 }), { minLength: 1 });
/** Includes sequences that are significant outside a body. */
const anyText = fc.string({
  unit: fc.constantFrom('\r\n', '\n', '0', '5', ';', ':', 'é', '\0', OK, CHUNKED),
});

describe('an HTTP response', () => {
  it('parses the same however it is split, with Content-Length or chunked', () => {
    fc.assert(
      fc.property(fc.array(anyText), fc.boolean(), pieceSizes, (parts, isChunked, sizes) => {
        const body = parts.join('');
        const chunks = parts.filter(Boolean).map((part) => `${part.length.toString(16)}\r\n${part}\r\n`);
        const rest = isChunked
          ? `transfer-encoding: Chunked\r\n\r\n${chunks.join('')}0\r\n\r\n`
          : `CONTENT-LENGTH:${body.length} \r\n\r\n${body}`;
        const whole = `HTTP/1.1 404 Not Found\r\nETag: "a:b"\r\nDate: today\r\nContent-Type: a/b\r\n${rest}`;
        const head = { status: 404, etag: '"a:b"', date: 'today', contentType: 'a/b' };
        expect(read(whole, sizes)).toMatchObject({
          ...head,
          body,
          fault: null,
          next: 'nothing',
          keepAlive: true,
        });
        expect(read(whole.slice(0, -1), sizes).next).not.toBe('nothing');
      }),
    );
  });

  it('parses the same however it is split, for arbitrary input', () => {
    fc.assert(
      fc.property(fc.constantFrom('', OK, CHUNKED), anyText, pieceSizes, (beginning, rest, sizes) => {
        const { body, fault, next } = read(beginning + rest);
        expect(read(beginning + rest, sizes)).toMatchObject({ body, fault, next });
      }),
    );
  });

  it.each([
    [
      'has extensions and trailers',
      `${CHUNKED}A;x=1\r\n0123456789\r\n0\r\nSum: 1\r\n\r\n`,
      200,
      '0123456789',
    ],
    [
      'follows 103 Early Hints',
      `HTTP/1.1 103 Early\r\nETag: x\r\n\r\n${OK}Content-Length: 1\r\n\r\na`,
      200,
      'a',
    ],
    ['has no content', 'HTTP/1.1 204\r\n\r\n', 204, ''],
    ['is not modified', 'HTTP/1.1 304 Not Modified\r\nContent-Length: 9\r\n\r\n', 304, ''],
  ])('is complete when it %s', (_how, text, status, body) => {
    expect(read(text)).toMatchObject({
      status,
      body,
      etag: null,
      fault: null,
      next: 'nothing',
      keepAlive: true,
    });
  });

  it.each([
    ['has Connection: Close', `${OK}Connection: Close\r\nContent-Length: 1\r\n\r\na`, 'nothing'],
    ['uses HTTP/1.0', 'HTTP/1.0 200 OK\r\nContent-Length: 1\r\n\r\na', 'nothing'],
    ['is followed by extra bytes', `${OK}Content-Length: 1\r\n\r\na${OK}`, 'nothing'],
    ['has no Content-Length', `${OK}\r\na`, 'until-closed'],
  ])('disables keep-alive when it %s', (_why, text, next) => {
    expect(read(text)).toMatchObject({ body: 'a', fault: null, next, keepAlive: false });
  });

  it.each([
    ['\u0016\u0003\u0001', 'the status line is missing'],
    ['HTTP/1.1 20 OK\r\n', 'the status line is missing'],
    ['HTTP/1.1 200 OK\n', 'a line ends with LF instead of CRLF'],
    ['HTTP/1.1 101 Switching\r\n\r\n', 'unexpected protocol switch'],
    [`${OK}Content-Length : 1\r\n`, 'a header has no name'],
    [`${OK}A: b\r\n folded\r\n`, 'a header has no name'],
    [`${OK}ETag: a\rb\r\n`, 'a header has a control character'],
    [`${OK}ETag: a\u0001b\r\n`, 'a header has a control character'],
    [`${OK}Content-Length: -1\r\n`, 'Content-Length is invalid or repeated'],
    [`${OK}Content-Length: 1e3\r\n`, 'Content-Length is invalid or repeated'],
    [`${OK}Content-Length: 1\r\nContent-Length: 2\r\n`, 'Content-Length is invalid or repeated'],
    [
      `${OK}Content-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n`,
      'both Content-Length and Transfer-Encoding are set',
    ],
    [`${OK}Transfer-Encoding: gzip, chunked\r\n`, 'Transfer-Encoding is not chunked'],
    [`${CHUNKED}-1\r\n`, 'a chunk has no size'],
    [`${CHUNKED}1\r\nab\r\n`, 'a chunk exceeds its declared size'],
  ])('%j is rejected: %s', (text, fault) => {
    expect(read(text).fault).toBe(fault);
  });

  it.each([
    ['one long header', `${OK}A: ${'a'.repeat(20_000)}`],
    ['many headers', OK + 'A: a\r\n'.repeat(4000)],
    ['many 1xx responses', 'HTTP/1.1 100 Continue\r\n\r\n'.repeat(1000)],
    ['trailers', `${CHUNKED}0\r\n${'A: a\r\n'.repeat(4000)}`],
  ])('is rejected for exceeding the header limit with %s', (_what, text) => {
    expect(read(text, [100]).fault).toBe('the headers are too long');
  });
});
