// Installs the npm package by each method in docs/install.md and connects it to a real LXD cluster.

import { execFile } from 'node:child_process';
import { appendFile, copyFile, cp, mkdir, mkdtemp, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { makePair } from '#core/config/testing/certificates.ts';
import { DAY_MS } from '#core/domain/time.ts';
import type { TestCluster } from '../clusters/cluster.ts';
import { realLxd } from '../contract/targets.ts';
import { whyMissing } from '../packages/needs.ts';
import { freePort } from '../proxy-process.ts';
import { BOOTSTRAP_TIMEOUT_MS, CA_BUNDLE, DEBIAN_SKIP_REASON, cachedDebian, packDebian } from './debian.ts';
import { cleanEnvironment } from './environment.ts';
import { packFromGit, withGitUrl } from './fresh-clone.ts';
import { importImage, launchInstance } from './instance.ts';
import { podmanIn, unmountPodmanStorage } from './podman.ts';
import {
  INSTALL_TIMEOUT_MS,
  TIMEOUT_MS,
  isResponding,
  expectCluster,
  expectDemoThenCluster,
  waitUntilServing,
  start,
} from './program.ts';

const run = promisify(execFile);
const ROOT = join(import.meta.dirname, '../..');

const lxd = await realLxd();
let home = '';
let file = '';
let installed = '';
let cluster: TestCluster;
beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'rollcall-package-'));
  file = await packFromGit(home);
  const prefix = join(home, 'installed/usr/local');
  await run('npm', ['install', '--global', '--no-audit', '--no-fund', '--prefix', prefix, file], {
    cwd: home,
  });
  installed = join(prefix, 'bin/rollcall');
  if (!('missing' in lxd)) cluster = await lxd.start();
}, INSTALL_TIMEOUT_MS);
afterAll(async () => {
  await cluster?.close();
  await unmountPodmanStorage(join(home, 'podman'));
  await rm(home, { recursive: true, force: true });
});

test('the package is small, includes the manual and excludes tests and images', async () => {
  const { stdout } = await run('tar', ['--list', '--file', file]);
  const names = stdout.trim().split('\n');
  const assets = names.filter((name) => name.startsWith('package/dist/assets/'));
  expect(assets.length).toBeLessThanOrEqual(265);
  expect(names.length - assets.length).toBeLessThanOrEqual(90);
  expect(names).toEqual(
    expect.arrayContaining(['package/docs/install.md', 'package/docs/troubleshooting.md']),
  );
  expect(names.filter((name) => /\btest|\.png$|\.ts$/.test(name))).toEqual([]);
  expect((await stat(file)).size).toBeLessThan(4_100_000);
});

async function installFromGitUrl(): Promise<string[]> {
  const prefix = await mkdtemp(join(home, 'from-git-'));
  const flags = ['--global', '--install-links', '--no-audit', '--no-fund', '--prefix', prefix];
  await withGitUrl((url) => run('npm', ['install', ...flags, url], { cwd: home }));
  return [join(prefix, 'bin/rollcall')];
}

describe.skipIf('missing' in lxd)('installation with npm', { timeout: INSTALL_TIMEOUT_MS }, () => {
  test.each<[string, () => string[] | Promise<string[]>]>([
    ['an installed package', () => [installed]],
    ['a package from a Git URL', installFromGitUrl],
    // npx signals only its shell, so exec replaces that shell with Rollcall.
    [
      'a package run with npx',
      () => ['sh', '-c', `exec npx --yes --package ${file} --call "exec rollcall $*"`, ''],
    ],
  ])('%s serves from any directory without a build step', async (_method, command) => {
    const [program = '', ...before] = await command();
    const cwd = await mkdtemp(join(home, 'elsewhere-'));
    const env = { ...cleanEnvironment(), HOME: cwd, ROLLCALL_LISTEN: '127.0.0.1:0' };

    const rollcall = start(program, [...before, 'start'], { cwd, env });
    onTestFinished(() => rollcall.kill('SIGTERM'));
    const address = await waitUntilServing(rollcall, INSTALL_TIMEOUT_MS);
    expect(await (await fetch(address)).text()).toContain('<script type="module"');
    await expectDemoThenCluster(address, cluster, (...args) =>
      run(program, [...before, 'enroll', ...args], { cwd, env }),
    );
    expect(rollcall.output().stderr.replaceAll(/^npm warn .*\n/gm, '')).toBe('');
    rollcall.kill('SIGTERM');
    expect(await rollcall.ended).toBe(0);
  });
});

describe.skipIf(DEBIAN_SKIP_REASON !== undefined || 'missing' in lxd)(
  'on a clean Debian',
  { timeout: INSTALL_TIMEOUT_MS },
  () => {
    const startService = 'rollcall service install';
    beforeAll(() => cachedDebian('minimal'), BOOTSTRAP_TIMEOUT_MS);

    /** Archives a Debian with Node in /usr/local and the files below `overlay`. Debian 12's own Node is too old. */
    async function packWithNode(overlay: string): Promise<string> {
      await cp(process.execPath, join(overlay, 'usr/local/bin/node'));
      await packDebian(`${overlay}.tar`, 'minimal', overlay);
      return `${overlay}.tar`;
    }

    test('service install runs the package as a service in an instance of the monitored cluster', async () => {
      await importImage(cluster, 'rollcall', await packWithNode(join(home, 'installed')));
      const instance = await launchInstance(cluster, 'rollcall', 'rollcall');
      try {
        expect(await instance.run(startService)).toContain('Rollcall is running as a service');
        const page = `127.0.0.1:${await freePort()}`;
        await instance.publishAt(page);
        const address = `http://${page}`;
        await expect.poll(() => isResponding(address), { timeout: TIMEOUT_MS }).toBe(true);
        const asService = 'runuser -u rollcall -- rollcall enroll --config /etc/rollcall/rollcall.yaml';
        await expectDemoThenCluster(address, cluster, (...args) =>
          instance.run([asService, ...args].join(' ')),
        );
        expect(await instance.run('stat --format=%U /var/lib/rollcall/rollcall.db')).toBe('rollcall\n');
        const exposure = await instance.run('systemd-analyze security rollcall | tail -1');
        expect(Number(/: ([\d.]+)/.exec(exposure)?.[1])).toBeLessThan(2.5);

        // Installing again simulates an upgrade.
        await instance.run(startService);
        await expect.poll(() => isResponding(address), { timeout: TIMEOUT_MS }).toBe(true);
        await expectCluster(address);

        await instance.run('rollcall service remove');
        expect(await instance.run('systemctl is-active rollcall || true')).toBe('inactive\n');
        expect(await instance.run('ls /etc/rollcall /var/lib/rollcall')).toMatch(/prod\.key[^]*rollcall\.db/);
        await expect(instance.run('rollcall service remove')).rejects.toThrow('the service is not installed');
      } finally {
        await cluster.deleteInstance({ name: 'rollcall' });
      }
    });

    test.skipIf(whyMissing('podman') !== undefined)(
      'the Containerfile builds an image that runs with a read-only root',
      async () => {
        const podman = podmanIn(join(home, 'podman'));
        // Node and npm are all that the documented image has.
        const overlay = join(home, 'npm');
        const npmPackage = join(process.execPath, '../../lib/node_modules/npm');
        await cp(npmPackage, join(overlay, 'usr/local/lib/node_modules/npm'), {
          recursive: true,
          verbatimSymlinks: true,
        });
        await mkdir(join(overlay, 'usr/local/bin'));
        await symlink('../lib/node_modules/npm/bin/npm-cli.js', join(overlay, 'usr/local/bin/npm'));
        const rootfs = await packWithNode(overlay);
        await podman('import', `--change=ENV NPM_CONFIG_CAFILE=${CA_BUNDLE}`, rootfs, 'localhost/node');
        const context = join(home, 'context');
        await mkdir(context);
        for (const path of [file, join(ROOT, 'Containerfile')])
          await copyFile(path, join(context, basename(path)));
        // No kernel refuses this kind of isolation.
        const here = ['--isolation=chroot', '--network=host', '--build-arg=NODE=localhost/node'];
        await podman('build', '--format=docker', ...here, '--tag=rollcall', context);

        const listen = `127.0.0.1:${await freePort()}`;
        const documented = ['--detach', '--name=rollcall', '--network=host', '--read-only'];
        const limits = ['--ulimit=nofile=1024:1024', '--ulimit=nproc=1024:1024', '--health-interval=disable'];
        const data = ['--volume=rollcall:/data', `--env=ROLLCALL_LISTEN=${listen}`];
        await podman('run', ...documented, ...limits, ...data, 'rollcall');
        try {
          const address = `http://${listen}`;
          await expect.poll(() => isResponding(address), { timeout: TIMEOUT_MS }).toBe(true);
          await podman('healthcheck', 'run', 'rollcall');
          expect(await podman('exec', 'rollcall', 'id', '--user')).toBe('10001\n');
          await expect(podman('exec', 'rollcall', 'touch', '/etc/rollcall')).rejects.toThrow('Read-only');
          await expectDemoThenCluster(address, cluster, (...args) =>
            podman('exec', 'rollcall', 'rollcall', 'enroll', ...args),
          );

          const pair = await makePair('rollcall', new Date(0), new Date(Date.now() + DAY_MS), [
            'example.org',
          ]);
          const volume = (await podman('volume', 'inspect', '--format={{.Mountpoint}}', 'rollcall')).trim();
          await writeFile(join(volume, 'tls.crt'), pair.cert);
          await writeFile(join(volume, 'tls.key'), pair.key);
          await appendFile(join(volume, 'rollcall.yaml'), 'tls: { cert: tls.crt, key: tls.key }\n');
          await podman('restart', 'rollcall');
          const health = () => podman('exec', 'rollcall', 'rollcall', 'health');
          await expect.poll(health, { timeout: TIMEOUT_MS, interval: 500 }).toContain(`https://${listen}`);
          await podman('healthcheck', 'run', 'rollcall');
        } finally {
          await podman('rm', '--force', '--time=10', 'rollcall');
        }
      },
    );
  },
);
