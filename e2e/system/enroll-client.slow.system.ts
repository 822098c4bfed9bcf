// Runs `enroll --local` and `--remote` with the real clients. The PATH contains only a wrapper for the client
// under test, and both products' directories point into the test's own directory.

import { cp, mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { findIncus } from '../clusters/incus.ts';
import { findLxd } from '../clusters/lxd.ts';
import { run } from '../clusters/software.ts';
import { type StandaloneServer, startStandalone } from '../clusters/standalone.ts';
import { type ProcessResult, runProxy } from '../proxy-process.ts';
import { clientEnvironment } from './client-environment.ts';

const Certificates = z.array(
  z.object({ name: z.string(), type: z.string(), restricted: z.boolean(), projects: z.array(z.string()) }),
);

const products = [
  ['LXD', await findLxd()],
  ['Incus 7', await findIncus(7)],
] as const;

for (const [label, software] of products) {
  describe.skipIf('missing' in software)(`enrollment through the ${label} client`, () => {
    if ('missing' in software) return it.todo(software.missing);
    const program = software.product === 'lxd' ? 'lxc' : 'incus';
    let server: StandaloneServer;
    let env: Record<string, string>;

    beforeAll(async () => {
      server = await startStandalone(software);
      env = await clientEnvironment(software, server);
    });
    afterAll(() => server?.close());

    async function enroll(directory: string, ...args: string[]): Promise<ProcessResult> {
      const cwd = join(server.dir, directory);
      await mkdir(cwd, { recursive: true });
      return runProxy({ cwd, env, args: ['enroll', '--client', program, '--name', 'prod', ...args] });
    }
    const trusted = async (): Promise<z.infer<typeof Certificates>> =>
      Certificates.parse(JSON.parse(await server.member.client(['query', '/1.0/certificates?recursion=1'])));
    const pendingTokens = async (): Promise<string> =>
      (await server.member.client(['config', 'trust', 'list-tokens', '--format', 'csv'])).trim();

    it('--local adds a restricted certificate and a metrics certificate', async () => {
      const result = await enroll('local', '--local');
      expect(result).toMatchObject({ code: 0, stderr: '' });
      expect(result.stdout.includes('--scriptlet --name prod')).toBe(software.product === 'incus');
      expect((await trusted()).toSorted((a, b) => a.name.localeCompare(b.name))).toEqual([
        { name: 'rollcall', type: 'client', restricted: true, projects: [] },
        { name: 'rollcall-metrics', type: 'metrics', restricted: false, projects: [] },
      ]);
      expect(await pendingTokens()).toBe('');
      expect(await server.member.client(['config', 'show'])).not.toContain('scriptlet');
    });

    it('revokes the token if the key cannot be written', async () => {
      await mkdir(join(server.dir, 'blocked', 'prod.key'), { recursive: true });
      const result = await enroll('blocked', '--local');
      expect(result.stderr).toContain('prod.key cannot be written');
      expect(result.stderr).not.toContain('pending');
      expect(await pendingTokens()).toBe('');
    });

    it('--remote adds a suffix if the certificate name is taken', async () => {
      const name = software.product === 'lxd' ? ['--name', 'admin'] : ['admin'];
      const output = await server.member.client(['config', 'trust', 'add', ...name, '--quiet']);
      await server.member.client(['remote', 'add', 'site', output.trim().split('\n').at(-1) ?? '']);
      const result = await enroll('remote', '--remote', 'site');
      expect(result).toMatchObject({ code: 0, stderr: '' });
      expect((await trusted()).map(({ name: each }) => each)).toEqual(
        expect.arrayContaining(['rollcall', 'rollcall-2', 'rollcall-metrics-2']),
      );
    });

    // The private copy of Incus runs only as root.
    if (software.product === 'lxd')
      it('--remote uses the remote of the user who ran sudo', async (context) => {
        const home = await mkdtemp(join(tmpdir(), 'rollcall-home-'));
        context.onTestFinished(() => rm(home, { recursive: true, force: true }));
        await cp(`${server.member.dir}.client`, join(home, '.config/lxc'), { recursive: true });
        await cp(join(server.dir, 'bin/lxc'), join(home, 'lxc'));
        const getent = `#!/bin/sh\necho user:x:65534:65534::${home}:/bin/sh\n`;
        await writeFile(join(home, 'getent'), getent, { mode: 0o755 });
        await run(['chown', '--recursive', '65534:65534', home], process.env);
        const sudo = { ...env, PATH: home, LXD_CONF: '', SUDO_UID: '65534' };
        const args = ['enroll', '--client', 'lxc', '--remote', 'site'];
        expect(await runProxy({ cwd: home, env: sudo, args })).toMatchObject({ code: 0, stderr: '' });
        expect(await run(['find', home, '-user', 'root'], process.env)).toBe('');
      });

    it('names the command that enables the network API, and the command works', async () => {
      await server.member.client(['config', 'unset', 'core.https_address']);
      const result = await enroll('closed', '--local');
      expect(result.code).toBe(1);
      expect(await readdir(join(server.dir, 'closed'))).toEqual([]);
      expect((await server.member.client(['config', 'get', 'core.https_address'])).trim()).toBe('');
      const command = /run "(.+?)"/.exec(result.stderr)?.[1] ?? '';
      await run(command.replace('127.0.0.1:8443', server.member.address).split(' '), env);
      expect(await enroll('closed', '--local')).toMatchObject({ code: 0 });
    });
  });
}
