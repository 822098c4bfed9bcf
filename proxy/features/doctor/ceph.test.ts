import { createServer } from 'node:http';
import { expect, it } from 'vitest';
import { fileWith, parse, problemsOf } from '#core/config/testing/settings.ts';
import { cephMetrics } from '#testing/ceph-metrics.ts';
import { listen } from '#testing/http-receiver.ts';
import { examineCeph } from './ceph.ts';

async function manager(body: string): Promise<string> {
  const server = createServer(({ url, headers }, response) =>
    response
      .writeHead(headers.authorization !== 'Bearer SECRET' ? 401 : url === '/metrics' ? 200 : 404)
      .end(body),
  );
  return `http://127.0.0.1:${await listen(server)}`;
}

async function examine(bodies: string[], options = 'token: SECRET') {
  const urls = await Promise.all(bodies.map(manager));
  const result = parse(fileWith({ option: `ceph: { urls: [${urls.join(', ')}], ${options} }` }));
  const [cluster] = result.ok ? result.config.clusters : [];
  if (cluster === undefined) throw new Error(problemsOf(result).join());
  const findings = await examineCeph(cluster);
  expect(JSON.stringify(findings)).not.toContain('SECRET');
  return findings.map(({ finding }) => finding);
}

it.each([
  ['a standby and the active manager', ['', cephMetrics()], 'token: SECRET', ['ok', 'ok']],
  ['only a standby manager', [''], 'token: SECRET', ['ok', 'problem']],
  ['another service', ['<html>'], 'token: SECRET', ['warning', 'problem']],
  ['wrong credentials', [cephMetrics()], 'token: SECRET2', ['warning', 'problem']],
  ['a pool that does not exist', [cephMetrics()], 'token: SECRET, pools: remot', ['ok', 'warning']],
])('examines %s', async (_title, bodies, options, findings) => {
  expect(await examine(bodies, options)).toEqual(findings);
});

it.each([
  ['ceph: { timeout: 5s }', 'ceph.urls: is missing'],
  ['ceph: { urls: 10.0.0.1:9283 }', 'is not a supported URL'],
  ['ceph: { urls: "http://a:SECRET@10.0.0.1" }', 'contains a login'],
])('rejects %s', (option, problem) => {
  const problems = problemsOf(parse(fileWith({ option })));
  expect(problems).toEqual([expect.stringContaining(problem)]);
  expect(problems.join()).not.toContain('SECRET');
});
