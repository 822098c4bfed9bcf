// Tests the metrics and the alert rules in docs/metrics with a real Prometheus.

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import type { TestCluster } from '../clusters/cluster.ts';
import { writeFiles } from '../clusters/credentials.ts';
import { environmentOf } from '../clusters/environment.ts';
import { startSimulated } from '../clusters/simulated.ts';
import { whyMissing } from '../packages/needs.ts';
import { type ProxyProcess, freePort, startProxy } from '../proxy-process.ts';

const execute = promisify(execFile);
const POLL_OPTIONS = { timeout: 60_000, interval: 200 };
const DOCS = join(import.meta.dirname, '../../docs/metrics');
const RULES = join(DOCS, 'alerts.yaml');

const QueryResponse = z.object({
  data: z.object({ result: z.array(z.object({ metric: z.record(z.string(), z.string()) })) }),
});

const Dashboard = z.object({
  panels: z.array(z.object({ targets: z.array(z.object({ expr: z.string() })) })),
});

const whyNot = whyMissing('prometheus');

describe.skipIf(whyNot !== undefined)('Prometheus', () => {
  let dir = '';
  let cluster: TestCluster;
  let rollcall: ProxyProcess;
  let api = '';
  let stop: () => Promise<unknown> = async () => {};
  beforeAll(async () => {
    dir = await mkdtemp(join(tmpdir(), 'rollcall-prometheus-'));
    cluster = await startSimulated({ version: 'incus-6' });
    // The admin certificate can also read instances.
    const files = await writeFiles(dir, cluster.admin, cluster.serverCertPem);
    rollcall = await startProxy({ cwd: dir, env: environmentOf({ endpoints: cluster.endpoints, files }) });
    const config = {
      global: { scrape_interval: '1s', evaluation_interval: '1s' },
      rule_files: [RULES],
      scrape_configs: [{ job_name: 'rollcall', static_configs: [{ targets: [new URL(rollcall.url).host] }] }],
    };
    // JSON is valid YAML.
    await writeFile(join(dir, 'prometheus.yml'), JSON.stringify(config));
    const listen = `127.0.0.1:${await freePort()}`;
    api = `http://${listen}/api/v1/query`;
    const prometheus = spawn(
      'prometheus',
      [
        `--config.file=${dir}/prometheus.yml`,
        `--storage.tsdb.path=${dir}/series`,
        `--web.listen-address=${listen}`,
      ],
      { stdio: 'ignore' },
    );
    stop = async () => {
      const ended = once(prometheus, 'close');
      prometheus.kill();
      await ended;
    };
  });
  afterAll(async () => {
    await stop();
    await rollcall?.stop();
    await cluster?.close();
    await rm(dir, { recursive: true, force: true });
  });

  const found = async (query: string): Promise<Record<string, string>[]> => {
    const response = await fetch(`${api}?query=${encodeURIComponent(query)}`).catch(() => null);
    if (response === null || !response.ok) return [];
    return QueryResponse.parse(await response.json()).data.result.map(({ metric }) => metric);
  };

  it('accepts the metric names, units and rules', async () => {
    const checked = execute('promtool', ['check', 'metrics']);
    checked.child.stdin?.end(await (await fetch(`${rollcall.url}/metrics`)).text());
    expect(await checked).toEqual({ stdout: '', stderr: '' });
    expect((await execute('promtool', ['check', 'rules', RULES])).stdout).toContain('SUCCESS');
  });

  it('has data for every dashboard panel', async () => {
    const { panels } = Dashboard.parse(JSON.parse(await readFile(join(DOCS, 'grafana.json'), 'utf8')));
    expect(panels.length).toBeGreaterThan(5);
    for (const { targets } of panels)
      for (const { expr } of targets)
        await expect
          .poll(async () => (await found(expr.replaceAll('$cluster', '.+'))).length, {
            ...POLL_OPTIONS,
            message: expr,
          })
          .toBeGreaterThan(0);
  });

  it('scrapes every member and alerts when one dies', async () => {
    await expect
      .poll(async () => (await found('rollcall_member_online == 1')).length, POLL_OPTIONS)
      .toBe(cluster.memberNames.length);
    expect(await found('ALERTS')).toEqual([]);
    const [, follower = ''] = cluster.memberNames;
    await cluster.kill(follower);
    await expect
      .poll(() => found('ALERTS{alertname="MemberAway"}'), POLL_OPTIONS)
      .toMatchObject([{ member: follower, cluster: 'lxd', alertstate: 'pending' }]);
  });
});
