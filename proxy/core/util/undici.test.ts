import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

/** Sets the variables after startup, so that every version of Node.js has no proxy dispatcher of its own. */
const SCRIPT = `
  import { once } from 'node:events';
  import { createServer } from 'node:net';
  import { loadUndici } from ${JSON.stringify(new URL('undici.ts', import.meta.url))};
  async function listen(name) {
    const server = createServer(() => process.stdout.write(name, () => process.exit()));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return 'http://127.0.0.1:' + server.address().port;
  }
  Object.assign(process.env, JSON.parse(process.argv[1]), { HTTP_PROXY: await listen('proxy') });
  loadUndici();
  await fetch(await listen('server'));
`;

test.each([
  [{ NODE_USE_ENV_PROXY: '1' }, 'proxy'],
  [{ NODE_OPTIONS: '--use-env-proxy' }, 'proxy'],
  [{}, 'server'],
])('with %o, fetch connects to the %s after undici has loaded', async (variables, expected) => {
  const args = ['--input-type=module', '--eval', SCRIPT, JSON.stringify(variables)];
  const { stdout } = await promisify(execFile)(process.execPath, args, { env: {} });
  expect(stdout).toBe(expected);
});
