import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { json } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { parseCommandLine } from '#core/cli/command-line.ts';
import type { Output } from '#core/cli/output.ts';
import { scene } from '#testing/enrollment.ts';
import { mockAdmin } from '#testing/mock-admin.ts';
import type { EnrollFileSystem } from '../enroll/file-system.ts';
import { memoryFileSystem } from '../enroll/testing/memory-file-system.ts';
import { startAdvice } from './enroll-messages.ts';
import { enrollCommand } from './enroll.ts';

/** The `lxc` on the PATH runs `script`. `--client` prevents the search for an installed `incus`. */
function enroll(args: string[], script = '', place: EnrollFileSystem = memoryFileSystem()): Promise<Output> {
  const cwd = mkdtempSync(join(tmpdir(), 'rollcall-enroll-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  writeFileSync(join(cwd, 'lxc'), `#!${process.execPath}\n${script}`, { mode: 0o755 });
  const line = parseCommandLine(['enroll', '--client', 'lxc', ...args], '1.0.0');
  if (line.kind !== 'run') throw new Error(line.output.stderr);
  const stdin = Readable.from([]);
  return enrollCommand({
    given: line.given,
    env: { PATH: cwd },
    cwd,
    stdin,
    place,
    nowMs: Date.now(),
    pause,
  });
}

it.each([
  [['--local', '--remote', 'site'], 'either --local or --remote'],
  [['--local', 'TOKEN'], 'take no token'],
  [['--local', '--metrics'], 'cannot be combined'],
  [['--local', '--actions', '--renew', 'prod'], 'cannot be combined'],
  [['TOKEN'], '--client requires'],
])('rejects %j', async (args, message) => {
  expect(await enroll(args)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(message) });
});

it.each([
  ['/etc/rollcall/rollcall.yaml', 'sudo systemctl start rollcall'],
  ['rollcall.yaml', 'rollcall start'],
  ['/srv/lab.yaml', 'rollcall start --config /srv/lab.yaml'],
])('advises the start command that reads %s', (path, command) => {
  expect(startAdvice(path, String)).toBe(`start it: ${command}`);
});

it('--local enrolls an identity without exposing its token', async () => {
  const here = await scene('lxd-6', { members: 1 });
  onTestFinished(() => here.sim.close());
  const admin = mockAdmin(here);
  const calls: string[][] = [];
  const secrets: string[] = [];
  async function respond(args: string[]): Promise<string> {
    calls.push(args);
    const options = {
      request: { type: 'string' },
      data: { type: 'string' },
      'force-local': { type: 'boolean' },
    } as const;
    const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
    const response = await admin.send({
      method: z.enum(['GET', 'POST', 'DELETE']).parse(values.request),
      path: positionals[1]?.replace('local:', '') ?? '',
      ...(values.data !== undefined && { body: JSON.parse(values.data) }),
    });
    const output = response.ok ? JSON.stringify(response.value) : response.error;
    secrets.push(...(/(?<="secret":")\w+/.exec(output) ?? []));
    return output;
  }
  const server = createServer((request, response) => {
    void json(request).then(async (args) => response.end(await respond(z.array(z.string()).parse(args))));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = z.object({ port: z.number() }).parse(server.address());
  const script = `require('node:http')
    .request('http://127.0.0.1:${port}', { method: 'POST', agent: false }, (response) => response.pipe(process.stdout))
    .end(JSON.stringify(process.argv.slice(2)));`;

  const output = await enroll(['--local'], script, here.place);
  expect(output).toMatchObject({ exitCode: 0, stderr: '' });
  expect(output.stdout).toContain('an identity in the group viewers');
  expect(secrets).toHaveLength(1);
  const visible = JSON.stringify([calls, output, [...here.place.files]]);
  expect(visible).not.toContain(secrets[0]);
  // Base64-encoded JSON, such as a token, starts with these characters.
  expect(JSON.stringify([calls, output])).not.toContain('eyJ');
});
