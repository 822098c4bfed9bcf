// Installs the archive and the Debian package as docs/install.md describes, on a Debian without Node.

import { execFile } from 'node:child_process';
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { readCommit } from '#bin/commit.mjs';
import { FLAGS, OWN_NODE_FLAGS } from '#bin/memory.mjs';
import { ROOT } from '#bin/program.ts';
import { RELEASE } from '#core/util/version.ts';
import { ClusterResponse } from '#core/wire/api.ts';
import { readReleased, readReleasedJson } from '#testing/released.ts';
import { readRuntime } from '../../packaging/runtime.ts';
import type { TestCluster } from '../clusters/cluster.ts';
import { realLxd } from '../contract/targets.ts';
import { freePort } from '../proxy-process.ts';
import {
  BOOTSTRAP_TIMEOUT_MS,
  DEBIAN_SKIP_REASON,
  type DebianVariant,
  cachedDebian,
  packDebian,
} from './debian.ts';
import { importImage, launchInstance } from './instance.ts';
import { INSTALL_TIMEOUT_MS, TIMEOUT_MS, isResponding } from './program.ts';

const execute = promisify(execFile);
const POLL = { timeout: TIMEOUT_MS, interval: 250 };
const CONFIG = '/etc/rollcall/rollcall.yaml';
const SERVING = 'Rollcall is running as a service at http://127.0.0.1:8484';

const manual = await readFile(join(ROOT, 'docs/install.md'), 'utf8');
/** The first shell block after a heading of the manual. */
const commandsUnder = (heading: string): string[] =>
  /```sh\n([^]*?)\n```/.exec(manual.slice(manual.indexOf(`# ${heading}\n`)))?.[1]?.split('\n') ?? [];
/** The minimal Debian has no sudo. */
const asRoot = (commands: readonly string[]): string =>
  commands.map((command) => command.replace(/^sudo /, '')).join(' && ');

const INSTALL_DEB = asRoot(commandsUnder('Installation').slice(0, 1));
const INSTALL_ARCHIVE = asRoot(commandsUnder('Archive'));

const lxd = await realLxd();

describe.skipIf(DEBIAN_SKIP_REASON !== undefined || 'missing' in lxd)(
  'a release',
  { timeout: INSTALL_TIMEOUT_MS },
  () => {
    let home = '';
    let release = '';
    let cluster: TestCluster;
    beforeAll(() => cachedDebian('lxd'), BOOTSTRAP_TIMEOUT_MS);
    beforeAll(async () => {
      home = await mkdtemp(join(tmpdir(), 'rollcall-release-test-'));
      release = join(home, 'release');
      await execute('npm', ['run', 'release', '--', release], { cwd: ROOT });
      if (!('missing' in lxd)) cluster = await lxd.start();
      const overlay = join(home, 'overlay');
      await cp(release, join(overlay, 'root'), { recursive: true });
      await writeFile(join(overlay, 'root/old.db'), readReleased('rollcall.db', '7a671a7c'));
      for (const variant of ['minimal', 'lxd'] as const) {
        await packDebian(join(home, 'rootfs.tar'), variant, overlay);
        await importImage(cluster, variant, join(home, 'rootfs.tar'));
      }
    }, INSTALL_TIMEOUT_MS);
    afterAll(async () => {
      await cluster?.close();
      await rm(home, { recursive: true, force: true });
    });

    type Host = { run(command: string): Promise<string>; address: string; headers?: Record<string, string> };

    /** Boots a Debian with the release files and a store of 7a671a7c in /root. */
    async function boot(name: string, variant: DebianVariant, config: readonly string[] = []): Promise<Host> {
      const instance = await launchInstance(cluster, variant, name, config);
      onTestFinished(() => cluster.deleteInstance({ name }));
      const page = `127.0.0.1:${await freePort()}`;
      await instance.publishAt(page);
      expect(await instance.run('command -v node npm || true')).toBe('');
      return { run: instance.run, address: `http://${page}` };
    }

    async function enroll(host: Host, name: string): Promise<void> {
      await host.run(`rollcall enroll ${await cluster.printTrustToken(name, [])}`);
      await expectOnline(host, 3);
    }

    test('has valid checksums, and lists what it bundles with its licenses', async () => {
      const { stdout } = await execute('sha256sum', ['--check', 'SHA256SUMS'], { cwd: release });
      expect(stdout.trim().split('\n')).toHaveLength((await readdir(release)).length - 1);
      const Bom = z.object({ components: z.array(z.object({ name: z.string(), version: z.string() })) });
      const { components } = Bom.parse(
        JSON.parse(await readFile(join(release, 'rollcall.cdx.json'), 'utf8')),
      );
      const names = components.map(({ name }) => name);
      expect(components).toContainEqual({ name: 'node', version: process.versions.node });
      expect(names).toEqual(expect.arrayContaining(['fastify', 'kysely', 'react']));
      expect(names).not.toContain('vite');
      const licenses = await readFile(join(release, 'THIRD-PARTY-LICENSES.txt'), 'utf8');
      for (const text of [
        readRuntime().license?.trim() ?? 'Do not distribute',
        '\nfastify@',
        '\nreact@',
        'SIL OPEN FONT LICENSE',
      ])
        expect(licenses).toContain(text);
    });

    test.each([
      ['.deb', 'dpkg-deb', '--contents'],
      ['.tar.gz', 'tar', '-tf'],
      ['.tgz', 'tar', '-tf'],
    ])('ships every manual page and example file in the %s', async (suffix, program, option) => {
      const file = (await readdir(release)).find((name) => name.endsWith(suffix)) ?? '';
      const { stdout: shipped } = await execute(program, [option, file], {
        cwd: release,
        maxBuffer: Infinity,
      });
      const { stdout } = await execute('git', ['ls-files', 'docs', ':!docs/screenshots'], { cwd: ROOT });
      const expected = stdout.trim().split('\n');
      expect(expected).toContain('docs/metrics/grafana.json');
      expect(expected).toContain('docs/rollcall.schema.json');
      expect(expected.filter((path) => !shipped.includes(`/${path}\n`))).toEqual([]);
    });

    test('gives a live dashboard on an LXD member with the first two commands of the manual', async () => {
      const host = await boot('member', 'lxd', ['security.nesting=true']);
      await host.run('systemctl start --no-block lxd && lxd waitready --timeout=90');
      await host.run('lxc config set core.https_address 127.0.0.1:8443 && lxc cluster enable node-1');
      const commands = commandsUnder('Installation');
      expect(commands).toEqual(['sudo apt install ./rollcall_*.deb', 'sudo rollcall setup']);
      await host.run('echo correct horse battery > password.txt');
      // Without a terminal, options answer the questions. The host publishes its loopback address.
      const answers = '--operator-password-file password.txt --listen 127.0.0.1:8484';
      const output = await host.run(`${commands.join(' && ')} ${answers}`);
      expect(output).toContain(SERVING);
      expect(output).toContain('Members: 1');
      expect((await fetch(`${host.address}/api/clusters/lxd`)).status).toBe(401);
      const token = await host.run('rollcall token create test 2>/dev/null');
      const headers = { authorization: `Bearer ${token.trim()}` };
      await expectOnline({ ...host, headers }, 1);
      expect(await (await fetch(host.address, { headers })).text()).toContain('node-1');
      await expectServiceOwnsItsFiles(host);
    });

    test('installs, upgrades and removes the Debian package', async () => {
      const host = await boot('deb', 'minimal');
      expect(await host.run(INSTALL_DEB)).toContain(SERVING);
      expect(await host.run('systemctl is-enabled rollcall')).toBe('enabled\n');
      expect(await host.run('rollcall --version')).toBe(`${RELEASE}+${readCommit(ROOT)?.id}\n`);
      expect(await host.run('dpkg --verify rollcall')).toBe('');
      await expectProtections(host);
      await enroll(host, 'deb');

      await expect(host.run('runuser --user nobody -- rollcall token list')).rejects.toThrow('with sudo');
      await host.run('rollcall token create monitoring && rollcall history backup backup.db');
      await host.run('rollcall history export export.jsonl && rollcall check && rollcall health');
      await host.run('systemctl stop rollcall && rm /var/lib/rollcall/rollcall.*');
      await host.run('rollcall history import export.jsonl');
      await expectServiceOwnsItsFiles(host);

      await expectUpgrade(host, `${INSTALL_DEB} --reinstall`);
      await host.run('echo "a long password" | rollcall user add ana --role operator');
      await expect.poll(async () => (await fetch(`${host.address}/api/clusters`)).status, POLL).toBe(401);
      await expectServiceOwnsItsFiles(host);

      await host.run('apt remove rollcall');
      await expectRemoved(host, '/usr/lib/rollcall');
      expect(await host.run(INSTALL_DEB)).toContain(SERVING);
      await host.run('apt purge rollcall');
      await host.run('test ! -e /etc/rollcall && test -s /var/lib/rollcall/rollcall.db');
    });

    test('installs, upgrades and removes the archive, and the Debian package takes over its service', async () => {
      const host = await boot('archive', 'minimal');
      expect(await host.run(INSTALL_ARCHIVE)).toContain(SERVING);
      await expectProtections(host);
      await enroll(host, 'archive');
      await expectUpgrade(host, `rm -r /opt/rollcall && ${INSTALL_ARCHIVE}`);

      await host.run(`cp ${CONFIG} valid.yaml && echo 'lisen: 1' >> ${CONFIG}`);
      await expect(host.run('rollcall service install')).rejects.toThrow(/the service failed[^]*lisen/);
      await host.run(`cp valid.yaml ${CONFIG}`);

      await host.run('rollcall service remove && rm -r /opt/rollcall /usr/local/bin/rollcall');
      await expectRemoved(host, '/etc/systemd/system/rollcall.service');

      await host.run(INSTALL_ARCHIVE);
      expect(await host.run(`${INSTALL_DEB} 2>&1`)).toContain('/usr/local/bin/rollcall hides the command');
      await host.run('rm -r /opt/rollcall /usr/local/bin/rollcall');
      expect(await host.run('systemctl is-enabled rollcall')).toBe('enabled\n');
      expect(await host.run(`readlink ${SERVICE_PROCESS}/exe`)).toBe('/usr/lib/rollcall/runtime/node\n');
      await expectOnline(host, 3);
    });

    /** Upgrades an installation whose configuration was edited and whose store was written by 7a671a7c. */
    async function expectUpgrade(host: Host, command: string): Promise<void> {
      // The long retention keeps the recording from expiring.
      await host.run(`systemctl stop rollcall && echo 'history: { keep: { changes: 3650d } }' >> ${CONFIG}`);
      await host.run('rm /var/lib/rollcall/rollcall.db*');
      await host.run('install --owner=rollcall --group=rollcall old.db /var/lib/rollcall/rollcall.db');
      const config = await host.run(`cat ${CONFIG}`);
      expect(await host.run(command)).toContain(SERVING);
      expect(await host.run(`cat ${CONFIG}`)).toBe(config);
      await expectOnline(host, 3);

      const Recorded = z.object({
        moments: z.array(z.object({ at: z.string(), members: z.record(z.string(), z.unknown()) })).nonempty(),
      });
      for (const { at, members } of Recorded.parse(readReleasedJson('expected.json', '7a671a7c')).moments) {
        const names = async () =>
          (await readMembers(host, `?at=${at}`)).map(({ server_name }) => server_name);
        await expect.poll(names, POLL).toEqual(Object.keys(members));
      }
      await host.run('rollcall history check');
    }

    async function readMembers({ address, headers = {} }: Host, query = '') {
      const response = await fetch(`${address}/api/clusters/lxd${query}`, { headers });
      return response.ok ? ClusterResponse.parse(await response.json()).snapshot.members : [];
    }

    async function expectOnline(host: Host, count: number): Promise<void> {
      await expect.poll(async () => (await fetch(`${host.address}/readyz`)).status, POLL).toBe(200);
      const statuses = async () => (await readMembers(host)).map(({ status }) => status);
      await expect.poll(statuses, POLL).toEqual(Array.from({ length: count }, () => 'Online'));
    }

    const SERVICE_PROCESS = '/proc/$(systemctl show --property=MainPID --value rollcall)';

    async function expectProtections({ run }: Host): Promise<void> {
      const flags = expect.arrayContaining([...FLAGS, ...OWN_NODE_FLAGS, '--disable-sigusr1']);
      expect((await run(`cat ${SERVICE_PROCESS}/cmdline`)).split('\0')).toEqual(flags);
      const manually = 'ROLLCALL_LISTEN=127.0.0.1:0 rollcall start >start.log 2>&1 &';
      const waitForStart = 'until grep -qs "is at" start.log; do kill -0 $! || exit; sleep 0.1; done';
      expect((await run(`${manually} ${waitForStart}; cat /proc/$!/cmdline; kill $!`)).split('\0')).toEqual(
        flags,
      );
    }

    async function expectServiceOwnsItsFiles({ run }: Host): Promise<void> {
      expect(await run('find /etc/rollcall /var/lib/rollcall ! -user rollcall')).toBe('');
    }

    async function expectRemoved({ run, address }: Host, path: string): Promise<void> {
      expect(await isResponding(address)).toBe(false);
      await run(`test ! -e ${path} && ! command -v rollcall`);
      expect(await run('ls /etc/rollcall /var/lib/rollcall')).toMatch(/lxd\.key[^]*rollcall\.db/);
    }
  },
);
