// Runs `rollcall setup` without a terminal against real servers, and then uses the result as a browser would.

import { once } from 'node:events';
import { mkdir, readFile, readdir, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { Agent, fetch } from 'undici';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { P256, selfSigned } from '#core/util/self-signed.ts';
import { findIncus } from '../clusters/incus.ts';
import { findLxd } from '../clusters/lxd.ts';
import { type StandaloneServer, startStandalone } from '../clusters/standalone.ts';
import { type ProcessResult, freePort, runProxy, startProxy } from '../proxy-process.ts';
import { clientEnvironment } from './client-environment.ts';

const PASSWORD = 'correct horse battery';
const products = [
  ['LXD', await findLxd(), 'lxc', 'unrestricted'],
  ['Incus 6', await findIncus(6), 'incus', 'scriptlet'],
] as const;

for (const [label, software, program, access] of products) {
  describe.skipIf('missing' in software)(`setup with ${label}`, () => {
    if ('missing' in software) return it.todo(software.missing);
    const received: string[] = [];
    const receiver = createServer(({ url = '' }, response) => {
      received.push(url);
      response.writeHead(url === '/missing' ? 404 : 200).end();
    });
    let server: StandaloneServer;
    let env: Record<string, string>;
    let [cwd, url, receiverUrl] = ['', '', ''];

    beforeAll(async () => {
      server = await startStandalone(software);
      await server.member.client(['init', '--empty', 'web']);
      env = await clientEnvironment(software, server);
      cwd = join(server.dir, 'rollcall');
      await mkdir(cwd);
      await writeFile(join(server.dir, 'password'), `\ufeff${PASSWORD}\r\n`);
      const port = await freePort();
      await once(receiver.listen(port, '127.0.0.1'), 'listening');
      [url, receiverUrl] = [`https://127.0.0.1:${await freePort()}`, `http://127.0.0.1:${port}`];
    });
    afterAll(async () => {
      receiver.close();
      await server?.close();
    });

    function setup(...options: string[]): Promise<ProcessResult> {
      const args = [
        ...['setup', '--local', '--client', program, '--operator-password-file', '../password'],
        ...['--listen', `0.0.0.0:${new URL(url).port}`, '--public-url', url, ...options],
      ];
      return runProxy({ cwd, env: { ...env, ROLLCALL_LISTEN: '' }, args });
    }
    const webhook = (path: string): string[] => [
      '--alert-type',
      'webhook',
      '--alert-url',
      receiverUrl + path,
    ];
    const setupAll = (): Promise<ProcessResult> =>
      setup(
        '--instance-access',
        access,
        '--actions',
        '--alive-url',
        `${receiverUrl}/alive`,
        ...webhook('/hook'),
      );
    const read = (name: string): Promise<string> => readFile(join(cwd, name), 'utf8');
    const state = async (): Promise<string[]> => [
      await server.member.client(['config', 'trust', 'list']),
      ...(await Promise.all((await readdir(cwd)).map(read))),
    ];

    const invalid = [
      ['--alert-type', 'email', '--alert-url', 'smtp://127.0.0.1'],
      ['--alive-url', 'not a URL'],
      ['--tls-cert', 'missing.crt', '--tls-key', 'missing.key'],
    ];
    it.for([
      { options: ['--dry-run'], code: 0 },
      // Options are validated in the same way for every product.
      ...(program === 'lxc' ? invalid.map((options) => ({ options, code: 2 })) : []),
    ])('changes nothing with $options', async ({ options, code }) => {
      const before = await state();
      expect(await setup(...options)).toMatchObject({ code });
      expect(await state()).toEqual(before);
    });

    it('grants no optional access by default, and omits a channel whose test fails', async () => {
      const result = await setup(...webhook('/missing'));
      expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining('404') });
      expect(result.stdout).toContain(`open ${url}`);
      expect(await read('rollcall.yaml')).not.toMatch(/alerts|actions|allowWriteAccess/);
      expect(await server.member.client(['config', 'show'])).not.toContain('scriptlet');
    });

    it('adds the missing parts in a later run', async () => {
      const result = await setupAll();
      expect(result).toMatchObject({ code: 0, stderr: '' });
      expect(result.stdout).toMatch(/1 of 1 watched[^]*Actions: enabled/);
      expect(received).toEqual(['/missing', '/hook', '/alive']);
      expect(await read('rollcall.yaml')).not.toContain(receiverUrl);
    });

    it('changes and sends nothing when repeated', async () => {
      const before = [await state(), received.length];
      expect(await setupAll()).toMatchObject({
        code: 0,
        stdout: expect.stringMatching(/^Nothing was changed/),
      });
      expect([await state(), received.length]).toEqual(before);
    });

    it('replaces its expired certificate', async () => {
      const expired = await selfSigned({
        commonName: 'old',
        usage: 'server',
        algorithm: P256,
        fromMs: Date.UTC(2020, 0),
        years: 1,
      });
      await writeFile(join(cwd, 'rollcall-https.crt'), expired.certPem);
      await writeFile(join(cwd, 'rollcall-https.key'), expired.keyPem);
      expect(await runProxy({ cwd, args: ['check'] })).toMatchObject({
        code: 0,
        stderr: expect.stringMatching(/expired on \S+; run rollcall setup/),
      });
      expect(await setup()).toMatchObject({ code: 0, stderr: '' });
      expect(await read('rollcall-https.crt')).not.toBe(expired.certPem);
    });

    it('lets the operator log in over verified HTTPS', async ({ onTestFinished }) => {
      const proxy = await startProxy({ cwd, env: { ROLLCALL_LISTEN: new URL(url).host } });
      onTestFinished(async () => {
        await proxy.stop();
      });
      const dispatcher = new Agent({ connect: { ca: await read('rollcall-https.crt') } });
      onTestFinished(() => dispatcher.destroy());
      expect((await fetch(`${url}/api/clusters`, { dispatcher })).status).toBe(401);
      const login = await fetch(`${url}/api/session`, {
        dispatcher,
        method: 'POST',
        headers: { 'content-type': 'application/json', 'x-rollcall': '1' },
        body: JSON.stringify({ name: 'admin', password: PASSWORD }),
      });
      expect(await login.text()).toContain('"operator"');
    });
  });
}
