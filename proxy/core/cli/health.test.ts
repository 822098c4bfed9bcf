import { once } from 'node:events';
import { type RequestListener, createServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { listeningAddresses } from '#features/setup/service/listening.ts';
import { systemFiles } from '../config/files.ts';
import { parseConfig } from '../config/parse-config.ts';
import { makePair } from '../config/testing/certificates.ts';
import { healthCommand } from './health.ts';

async function listen({ usesTls = false, status = 200 } = {}) {
  const respond: RequestListener = ({ url }, response) =>
    void response.writeHead(url === '/healthz' ? status : 404).end();
  const server = usesTls
    ? createTlsServer(await makePair('rollcall', new Date(0), new Date(), ['example.org']), respond)
    : createServer(respond);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { server, port: z.object({ port: z.number() }).parse(server.address()).port };
}

function health(address: string) {
  const env = { ROLLCALL_LISTEN: address };
  return healthCommand(
    parseConfig({ env, flags: {}, cwd: import.meta.dirname, files: systemFiles, nowMs: 0 }),
  );
}

test.each(['127.0.0.1', '0.0.0.0', '[::]'])('reaches a server that is configured for %s', async (host) => {
  const { port } = await listen();
  expect(await health(`${host}:${port}`)).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining(`http://127.0.0.1:${port}`),
  });
});

test('reaches an HTTPS server whose certificate is for another name', async () => {
  const { port } = await listen({ usesTls: true });
  expect((await health(`127.0.0.1:${port}`)).stdout).toContain(`https://127.0.0.1:${port}`);
});

test('fails with the status of an error response', async () => {
  const { port } = await listen({ status: 503 });
  expect(await health(`127.0.0.1:${port}`)).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('503'),
  });
});

test('fails after the server has stopped', async () => {
  const { server, port } = await listen();
  await once(server.close(), 'close');
  expect(await health(`127.0.0.1:${port}`)).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('ECONNREFUSED'),
  });
});

test.runIf(process.platform === 'linux')(
  'finds a listening socket only in the process that owns it (requires Linux)',
  async () => {
    const { port } = await listen();
    expect(listeningAddresses(process.pid)).toContainEqual({ host: '127.0.0.1', port });
    expect(listeningAddresses(process.ppid)).not.toContainEqual({ host: '127.0.0.1', port });
    // systemd reports PID 0 between restarts.
    expect(listeningAddresses(0)).toEqual([]);
  },
);
