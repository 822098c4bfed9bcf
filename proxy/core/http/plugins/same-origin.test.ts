import { describe, expect, it } from 'vitest';
import { isSameOrigin, passesCsrfCheck } from './same-origin.ts';

it.each([
  [undefined, 'localhost:8484'],
  [undefined, undefined],
  ['http://localhost:8484', 'localhost:8484'],
  ['http://127.0.0.1:8484', '127.0.0.1:8484'],
  ['http://[::1]:8484', '[::1]:8484'],
  ['HTTP://LocalHost:8484', 'LOCALHOST:8484'],
  // Behind a reverse proxy that terminates TLS.
  ['https://board.example', 'board.example'],
  ['https://board.example', 'board.example:443'],
  ['http://board.example', 'board.example:80'],
  // pylxd sends the WebSocket URL as its Origin.
  ['ws://127.0.0.1:8484', '127.0.0.1:8484'],
  ['wss://board.example', 'board.example'],
])('accepts the origin %s for the host %s', (origin, host) => {
  expect(isSameOrigin({ origin, host }, false, null)).toBe(true);
});

it.each([
  ['http://board.example', false],
  ['ws://board.example', false],
  ['https://board.example', true],
  ['wss://board.example', true],
  [undefined, true],
])('accepts the origin %s over HTTPS: %s', (origin, may) => {
  expect(isSameOrigin({ origin, host: 'board.example' }, true, null)).toBe(may);
});

it.each([
  ['http://evil.example', 'localhost:8484'],
  ['http://localhost', 'localhost:8484'],
  ['http://localhost:8485', 'localhost:8484'],
  ['http://127.0.0.1:8484', 'localhost:8484'],
  ['http://localhost:8484.evil.example', 'localhost:8484'],
  ['http://localhost:8484@evil.example', 'localhost:8484'],
  ['http://evil.example@localhost:8484', 'localhost:8484'],
  ['http://localhost:8484/', 'localhost:8484'],
  ['http://localhost:8484#', 'localhost:8484'],
  ['http://localhost:8484, http://evil.example', 'localhost:8484'],
  ['https://board.example', 'board.example:80'],
  ['null', 'localhost:8484'],
  ['', 'localhost:8484'],
  ['localhost:8484', 'localhost:8484'],
  ['file://localhost', 'localhost'],
  ['chrome-extension://localhost', 'localhost'],
  ['http://localhost:8484', undefined],
  ['http://localhost:8484', ''],
  ['http://localhost:8484', 'evil.example/@localhost:8484'],
])('rejects the origin %s for the host %s', (origin, host) => {
  expect(isSameOrigin({ origin, host }, false, null)).toBe(false);
});

describe('with a public URL', () => {
  it('accepts its origin with a WebSocket scheme', () => {
    const headers = { origin: 'wss://board.example', host: '127.0.0.1:8484' };
    expect(isSameOrigin(headers, false, 'https://board.example')).toBe(true);
  });

  it('rejects its HTTP origin for an HTTPS request', () => {
    const headers = { origin: 'http://board.example', host: 'board.example' };
    expect(isSameOrigin(headers, true, 'http://board.example')).toBe(false);
  });

  it.each([
    ['same-origin', true],
    ['same-site', false],
    [undefined, false],
  ])('on another port, accepts the default port with Sec-Fetch-Site %s: %s', (site, may) => {
    const headers = { origin: 'https://board.example', host: 'board.example', 'sec-fetch-site': site };
    expect(isSameOrigin(headers, true, 'https://board.example:8443')).toBe(may);
  });
});

describe('passesCsrfCheck', () => {
  const host = 'localhost:8484';
  const origin = 'http://localhost:8484';

  it.each([
    [{ host, origin }],
    [{ host, origin, 'sec-fetch-site': 'same-origin' }],
    [{ host, 'x-rollcall': '1' }],
    [{ host, origin, 'x-rollcall': '1', 'sec-fetch-site': 'same-origin' }],
    [{ host, 'x-rollcall': '1', 'sec-fetch-site': 'none' }],
    [{ host: 'board.example', origin: 'https://board.example' }],
  ])('accepts %j', (headers) => {
    expect(passesCsrfCheck(headers, false, null)).toBe(true);
  });

  it('rejects an HTTP origin on an HTTPS server', () => {
    const headers = { host, origin, 'x-rollcall': '1' };
    expect([passesCsrfCheck(headers, false, null), passesCsrfCheck(headers, true, null)]).toEqual([
      true,
      false,
    ]);
  });

  it.each([
    [{}],
    [{ host }],
    [{ host, 'x-rollcall': '' }],
    [{ host, 'x-rollcall': '0' }],
    [{ host, 'x-rollcall': '1, 1' }],
    [{ host, 'sec-fetch-site': 'same-origin' }],
    [{ host, origin: 'null' }],
    [{ host, origin: 'null', 'x-rollcall': '1' }],
    [{ host, origin: 'http://evil.example' }],
    [{ host, origin: 'http://evil.example', 'x-rollcall': '1' }],
    [{ host, origin: 'http://localhost:8485', 'x-rollcall': '1' }],
    [{ host, origin: '', 'x-rollcall': '1' }],
    [{ host, origin, 'sec-fetch-site': 'cross-site' }],
    [{ host, origin, 'sec-fetch-site': 'same-site' }],
    [{ host, origin, 'sec-fetch-site': '' }],
    [{ host, origin, 'sec-fetch-site': 'Same-Origin' }],
    [{ host, 'x-rollcall': '1', 'sec-fetch-site': 'cross-site' }],
    [{ origin }],
    [{ host, referer: `${origin}/clusters/prod` }],
    [{ host, cookie: 'origin=http://localhost:8484' }],
  ])('rejects %j', (headers) => {
    expect(passesCsrfCheck(headers, false, null)).toBe(false);
  });
});
