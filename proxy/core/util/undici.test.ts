import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';

/** Logins use `fetch`, whose dispatcher undici could replace when it loads. */
const SCRIPT = `
  import { loadUndici } from ${JSON.stringify(new URL('undici.ts', import.meta.url))};
  loadUndici();
  await fetch(process.argv[1]);
`;

test.each([
  [{ NODE_USE_ENV_PROXY: '1' }, 'proxy'],
  [{ NODE_OPTIONS: '--use-env-proxy' }, 'proxy'],
  [{}, 'server'],
])('with %o, fetch connects to the %s after undici has loaded', async (variables, expected) => {
  const reached = new Set<string>();
  async function listen(name: string): Promise<string> {
    const server = createServer((socket) => {
      reached.add(name);
      socket.once('data', () => socket.end('HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n'));
    });
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${z.object({ port: z.number() }).parse(server.address()).port}`;
  }
  const args = ['--input-type=module', '--eval', SCRIPT, await listen('server')];
  const env = { ...variables, HTTP_PROXY: await listen('proxy') };
  // The request fails if the proxy refuses a tunnel.
  await Promise.allSettled([promisify(execFile)(process.execPath, args, { env })]);
  expect([...reached]).toEqual([expected]);
});
