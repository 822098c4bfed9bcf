// Enrolls two Rollcalls at a real server, and removes them again.

import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { messagesOf } from '#features/doctor/testing/installation.ts';
import { findIncus } from '../clusters/incus.ts';
import { findLxd } from '../clusters/lxd.ts';
import { run } from '../clusters/software.ts';
import { startStandalone } from '../clusters/standalone.ts';
import { type ProcessResult, runProxy, startProxy } from '../proxy-process.ts';
import { clientEnvironment } from './client-environment.ts';
import { examine } from './doctor.ts';

const products = { LXD: await findLxd(), 'Incus 6': await findIncus(6), 'Incus 7': await findIncus(7) };

for (const [label, software] of Object.entries(products)) {
  it.skipIf('missing' in software)(
    `${label}: unenroll removes what enroll added, and nothing else`,
    { timeout: 180_000 },
    async (context) => {
      if ('missing' in software) return;
      const server = await startStandalone(software);
      context.onTestFinished(() => server.close());
      const env = await clientEnvironment(software, server);
      const isIncus = software.product === 'incus';
      const local = `--local --client ${isIncus ? 'incus' : 'lxc'}`;
      const client = (line: string): Promise<string> => server.member.client(line.split(' '));
      const token = async (name: string): Promise<string> =>
        (await client(`config trust add --quiet ${isIncus ? '' : '--name '}${name}`))
          .trim()
          .split('\n')
          .at(-1) ?? '';
      async function rollcall(directory: string, line: string, code = 0): Promise<ProcessResult> {
        const cwd = join(server.dir, directory);
        await mkdir(cwd, { recursive: true });
        const result = await runProxy({ cwd, env, args: line.split(' ') });
        expect(result.code, result.stdout + result.stderr).toBe(code);
        return result;
      }
      async function installScriptlet(): Promise<void> {
        const script = join(server.dir, 'access.sh');
        await writeFile(script, (await rollcall('first', 'enroll --scriptlet --name prod')).stdout);
        await run(['sh', script], { ...env, PATH: `${env['PATH']}:/usr/bin:/bin` });
      }
      const hasIdentities = (await client('query /1.0')).includes('access_management_tls');
      const views = [
        'config show',
        'config trust list',
        'config trust list-tokens',
        ...(hasIdentities ? ['auth identity list', 'auth group list'] : []),
      ];
      const state = (): Promise<string[]> => Promise.all(views.map(client));

      await client(`remote add site ${await token('admin')}`);
      const remote = local.replace('--local', '--remote site');
      await token('laptop');
      const original = await state();
      await rollcall('first', `enroll ${local} --name prod`);
      if (isIncus) await installScriptlet();
      expect((await rollcall('first', `enroll --actions ${local}`)).stdout).toContain('storage pools');

      await rollcall('second', `enroll ${local} --name prod`);
      if (label === 'Incus 6') {
        const denied = await rollcall('second', `enroll --name prod --actions ${await token('later')}`, 1);
        expect(denied.stderr).toContain('scriptlet denies');
        expect(messagesOf(await examine(join(server.dir, 'second')), 'actions')).toEqual([
          expect.stringMatching(/^problem .*scriptlet denies/),
        ]);
        await installScriptlet();
      } else await rollcall('second', `enroll --actions ${remote}`);
      await token('rollcall-9');
      const enrolled = await state();
      expect((await rollcall('second', `unenroll ${local}`, 2)).stdout).toContain('pending token rollcall-9');
      expect(await state()).toEqual(enrolled);
      await rollcall('second', `unenroll ${local} --yes`);
      expect((await client('config show')).includes('scriptlet')).toBe(isIncus);
      expect(await client('config trust list')).toContain('rollcall-actions');

      // Unsetting the scriptlet would deadlock Incus 6.0 while this Rollcall follows its events.
      const proxy = await startProxy({
        cwd: join(server.dir, 'first'),
        env: { ROLLCALL_DATA: join(server.dir, 'data') },
      });
      context.onTestFinished(async () => {
        await proxy.stop();
      });
      await expect
        .poll(async () => (await fetch(`${proxy.url}/readyz`)).status, { timeout: 30_000 })
        .toBe(200);
      const { stdout } = await rollcall('first', `unenroll prod ${remote} --yes`);
      expect(stdout.includes('incus config unset authorization.scriptlet')).toBe(label === 'Incus 6');
      expect((await client('config show')).includes('authorization.scriptlet')).toBe(isIncus);
      await proxy.stop();
      const scriptlet = /^ {2}authorization\.scriptlet:.*\n(?:(?: {4}.*)?\n)*/m;
      expect((await state()).map((view) => view.replace(scriptlet, ''))).toEqual(original);
      expect(await readdir(join(server.dir, 'first'))).toEqual(['rollcall.yaml']);
      await rollcall('first', 'check');
    },
  );
}
