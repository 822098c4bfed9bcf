import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { ROOT } from '../program.ts';

const ADVISORY = {
  id: 1,
  title: 'It hangs',
  url: 'https://x.test/1',
  severity: 'high',
  vulnerable_versions: '*',
};

test.each([
  { status: 200, exitCode: 1, output: 'FAILED: fastify: high: It hangs, https://x.test/1\n' },
  { status: 405, exitCode: 0, output: 'Skipped: ' },
])('a registry response of $status gives exit code $exitCode', async ({ status, exitCode, output }) => {
  const registry = createServer((request, response) => {
    response.writeHead(request.method === 'POST' ? status : 404);
    response.end(JSON.stringify({ fastify: [ADVISORY] }));
  }).listen(0, '127.0.0.1');
  await once(registry, 'listening');
  const address = registry.address();
  if (address === null || typeof address === 'string') throw new Error('the registry has no port');
  const npm_config_registry = `http://127.0.0.1:${address.port}`;
  const env = { ...process.env, npm_config_registry, npm_config_cache: join(ROOT, '.cache/npm') };
  const child = spawn(process.execPath, [join(ROOT, 'bin/check/advisories.ts')], { env });
  const ended = once(child, 'close');
  expect(await text(child.stdout)).toContain(output);
  expect(await ended).toEqual([exitCode, null]);
  registry.close();
});
