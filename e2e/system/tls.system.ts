// Tests built-in TLS with real files and handshakes, including renewal while a stream is open. No cluster is
// needed.

import { mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Pair, makePair } from '#core/config/testing/certificates.ts';
import { fetchServerFingerprint } from '#core/http/tls/testing/handshake.ts';
import { type ProxyProcess, runProxy, startProxy } from '../proxy-process.ts';

const DAY_MS = 86_400_000;
const HOST = 'rollcall.example.org';
/** Rollcall checks the files every 5 s and logs a problem after two failed checks. */
const POLL_OPTIONS = { timeout: 45_000, interval: 100 };

const issue = (days: number): Promise<Pair> =>
  makePair('rollcall', new Date(Date.now() - DAY_MS), new Date(Date.now() + days * DAY_MS), [HOST]);

let dir: string;
let proxy: ProxyProcess | null;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'rollcall-own-tls-'));
  proxy = null;
  await writeFile(join(dir, 'rollcall.yaml'), 'tls:\n  cert: tls.crt\n  key: tls.key\n');
});
afterEach(async () => {
  await proxy?.stop();
  await rm(dir, { recursive: true, force: true });
});

async function put(name: 'tls.crt' | 'tls.key', text: string): Promise<void> {
  await writeFile(join(dir, `${name}.new`), text, { mode: 0o600 });
  await rename(join(dir, `${name}.new`), join(dir, name));
}
const putPair = async ({ cert, key }: Pair): Promise<void> => {
  await put('tls.crt', cert);
  await put('tls.key', key);
};
const presented = async (port: number, way = {}): Promise<string> =>
  (await fetchServerFingerprint(port, way)).replaceAll(':', '').toLowerCase();

/** Sends a request to the certificate's host name, trusting only `ca`. */
function get(port: number, path: string, ca: string): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const options = {
      host: '127.0.0.1',
      port,
      path,
      ca,
      servername: HOST,
      headers: { host: HOST },
      agent: false,
    };
    request(options, resolve).on('error', reject).end();
  });
}

describe('Rollcall with a certificate', () => {
  it('serves HTTPS and loads a renewed certificate without closing streams', async () => {
    const [old, renewed] = await Promise.all([issue(90), issue(90)]);
    await putPair(old);
    const running = (proxy = await startProxy({ cwd: dir }));
    expect(running.url).toMatch(/^https:\/\/127\.0\.0\.1:\d+$/);
    const port = Number(new URL(running.url).port);
    const page = await get(port, '/healthz', old.cert);
    expect([page.statusCode, page.headers['strict-transport-security']]).toEqual([200, 'max-age=31536000']);
    page.resume();
    expect((await fetch(`http://127.0.0.1:${port}/`)).status).toBe(400);

    const stream = await get(port, '/api/stream?cluster=demo', old.cert);
    let received = '';
    let ended = false;
    stream.setEncoding('utf8').on('data', (text: string) => (received += text));
    stream.on('close', () => (ended = true));
    await expect.poll(() => received, POLL_OPTIONS).toContain('event: beat');

    // Simulates a renewal script that failed halfway.
    await put('tls.crt', renewed.cert);
    await expect.poll(running.output, POLL_OPTIONS).toContain('tls.key: does not match the certificate');
    expect(await presented(port)).toBe(old.fingerprint);
    await put('tls.key', renewed.key);
    await expect.poll(() => presented(port), POLL_OPTIONS).toBe(renewed.fingerprint);
    expect(await presented(port, { servername: HOST })).toBe(renewed.fingerprint);
    const before = received.length;
    await expect.poll(() => received.slice(before), POLL_OPTIONS).toContain('event: beat');
    expect(ended).toBe(false);
    stream.destroy();

    const { code, stdout, stderr } = await running.stop();
    expect(code).toBe(0);
    expect(stdout + stderr).toContain('tls: loaded a new certificate');
    for (const { key } of [old, renewed]) expect(stdout + stderr).not.toContain(key.split('\n')[1]);
  });

  it('warns of an expiring certificate in the startup log and in rollcall check', async () => {
    const endsAt = new Date(Date.now() + 9.5 * DAY_MS);
    const ending = await makePair('rollcall', new Date(Date.now() - DAY_MS), endsAt, [HOST]);
    await putPair(ending);
    const day = endsAt.toISOString().slice(0, 10);
    const check = await runProxy({ cwd: dir, args: ['check'] });
    expect(check.code).toBe(0);
    expect(check.stdout).toMatch(/\nlisten {5}https:\/\/127\.0\.0\.1:\d+\n/);
    expect(check.stdout).toMatch(
      new RegExp(`^ +cert +tls\\.crt, sha256 ${ending.fingerprint}\n +for +${HOST}$`, 'm'),
    );
    expect(check.stdout).toMatch(new RegExp(`^ +until +${day}\\b.* 9 days`, 'm'));
    expect(check.stderr).toMatch(
      /^rollcall: warning: rollcall\.yaml:2: tls\.cert: expires on .*; renew the certificate$/m,
    );
    proxy = await startProxy({ cwd: dir });
    expect(proxy.output()).toMatch(/"level":"?40.*tls: the certificate expires on/);
  });

  it('starts with an expired certificate and warns about it', async () => {
    await putPair(await issue(-0.5));
    proxy = await startProxy({ cwd: dir });
    expect(proxy.url).toMatch(/^https:/);
    expect(proxy.output()).toMatch(/tls\.cert: expired on \S+; renew the certificate/);
  });

  it('does not start without the key', async () => {
    const alone = await runProxy({ cwd: dir, env: { ROLLCALL_TLS_CERT: 'tls.crt' } });
    expect(alone.code).toBe(2);
    expect(alone.stderr).toMatch(/^rollcall: environment: ROLLCALL_TLS_KEY: is required with .*\n$/);
  });
});
