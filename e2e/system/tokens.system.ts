// Tests API tokens from `rollcall token` with real curl, Prometheus and pylxd clients.

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { TestCluster } from '../clusters/cluster.ts';
import { writeFiles } from '../clusters/credentials.ts';
import { environmentOf } from '../clusters/environment.ts';
import { startSimulated } from '../clusters/simulated.ts';
import { startAfterSetup } from '../fixtures/after-setup.ts';
import { accessSettings } from '../fixtures/login.ts';
import { exampleWith } from '../fixtures/manual-examples.ts';
import { whyMissing } from '../packages/needs.ts';
import { type ProxyProcess, freePort, runProxy, startProxy } from '../proxy-process.ts';

const execute = promisify(execFile);
const POLL_OPTIONS = { timeout: 45_000, interval: 200 };
const noPrometheus = whyMissing('prometheus') !== undefined;
const noPylxd = whyMissing('pylxd') !== undefined;

describe('with login required', () => {
  let dir = '';
  let cluster: TestCluster;
  let rollcall: ProxyProcess;
  let env: Record<string, string>;
  beforeAll(async () => {
    dir = await mkdtemp(join(tmpdir(), 'rollcall-tokens-'));
    cluster = await startSimulated({ version: 'incus-6' });
    env = environmentOf({
      endpoints: cluster.endpoints,
      files: await writeFiles(dir, cluster.admin, cluster.serverCertPem),
    });
    await writeFile(join(dir, 'rollcall.yaml'), `access: ${JSON.stringify(accessSettings.access)}\n`);
    rollcall = await startProxy({ cwd: dir, env });
  });
  afterAll(async () => {
    await rollcall?.stop();
    await cluster?.close();
    await rm(dir, { recursive: true, force: true });
  });

  const run = async (...args: string[]): Promise<string> => {
    const { code, stdout, stderr } = await runProxy({ cwd: dir, env, args: ['token', ...args] });
    expect([code, stderr]).toEqual([0, expect.not.stringContaining('rollcall:')]);
    return stdout.trim();
  };
  const curl = async (path: string, token: string): Promise<string> => {
    const form = ['--silent', '--output', join(dir, 'answer'), '--write-out', '%{http_code}'];
    const header = ['--header', `Authorization: Bearer ${token}`];
    return (await execute('curl', [...form, ...header, rollcall.url + path])).stdout;
  };

  it('curl authenticates with a token created at runtime until it is revoked', async () => {
    const token = await run('create', 'curl');
    await expect.poll(() => curl('/api/clusters', token), POLL_OPTIONS).toBe('200');
    expect(await curl('/1.0/cluster/members', token)).toBe('200');
    expect(await run('list')).toMatch(/^curl +viewer +all +20\d\d-/m);
    await run('revoke', 'curl');
    await expect.poll(() => curl('/api/clusters', token), POLL_OPTIONS).toBe('401');
  });

  it.skipIf(noPylxd)('pylxd lists the members', async () => {
    const token = await run('create', 'pylxd');
    await expect.poll(() => curl('/1.0', token), POLL_OPTIONS).toBe('200');
    const client = join(import.meta.dirname, 'pylxd_client.py');
    const { stdout } = await execute('/usr/bin/python3', [client, rollcall.url, token]);
    for (const name of cluster.memberNames) expect(stdout).toContain(`"server_name": "${name}"`);
    await expect(execute('/usr/bin/python3', [client, rollcall.url])).rejects.toThrow(
      'You are not logged in.',
    );
  });
});

describe('after setup', () => {
  it.skipIf(noPrometheus)("Prometheus scrapes with the manual's configuration", async () => {
    const { dir, url, run, close } = await startAfterSetup();
    onTestFinished(close);
    await writeFile(
      join(dir, 'rollcall.token'),
      `${await run('token', 'create', 'prometheus', '--clusters', 'prod')}\n`,
    );
    const listen = `127.0.0.1:${await freePort()}`;
    const config = exampleWith('docs/metrics.md', 'yaml', 'scrape_configs')
      .replace('rollcall.example.org:8484', new URL(url).host)
      .replaceAll('/etc/prometheus', dir);
    await writeFile(join(dir, 'prometheus.yml'), `global: { scrape_interval: 1s }\n${config}`);
    const prometheus = spawn(
      'prometheus',
      [
        `--config.file=${dir}/prometheus.yml`,
        `--storage.tsdb.path=${dir}/series`,
        `--web.listen-address=${listen}`,
      ],
      { stdio: 'ignore' },
    );
    const ended = once(prometheus, 'close');
    onTestFinished(async () => {
      prometheus.kill();
      await ended;
    });
    const found = async (): Promise<string> => {
      const response = await fetch(`http://${listen}/api/v1/query?query=rollcall_member_online`).catch(
        () => null,
      );
      return response === null ? '' : response.text();
    };
    for (const name of ['node-1', 'node-2', 'node-3'])
      await expect.poll(found, POLL_OPTIONS).toContain(`"${name}"`);
  });
});
