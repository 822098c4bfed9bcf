// Checks that the client key never leaks, by searching the program's output and files for any 24 bytes of it.

import { mkdtemp, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Sim, startSim } from '#sim/sim.ts';
import { remnantFinder } from '#testing/key-remnants.ts';
import { makeIdentity } from '../clusters/identity.ts';
import { runProxy, startProxy } from '../proxy-process.ts';

const POLL_OPTIONS = { timeout: 60_000 };
const BEAT = 'intervals: { rollCall: 500ms, probe: 500ms }\n';
/** Preload script that throws an uncaught error containing the key and the TLS options. */
const CRASH = `
  import tls from 'node:tls';
  import { syncBuiltinESMExports } from 'node:module';
  const { connect, createSecureContext } = tls;
  let calls = 0;
  let key = '';
  tls.createSecureContext = (options) => {
    key = options.key ?? key;
    return createSecureContext(options);
  };
  tls.connect = (options, ...rest) => {
    if (++calls === 6) setTimeout(() => {
      const error = new Error('boom ' + key, { cause: new Error(String(key)) });
      throw Object.assign(error, { options, key, deep: { in: { it: { options, key } } }, bytes: Buffer.from(key) });
    });
    return connect(options, ...rest);
  };
  syncBuiltinESMExports();`;
const PATHS = [
  '/api/clusters',
  '/api/clusters/prod',
  '/api/clusters/prod/members/node-1',
  '/api/clusters/prod/members/node-1/hardware',
  '/api/clusters/prod/members/node-1/instances',
  '/api/clusters/prod/export?from=2026-01-01T00:00:00Z',
  '/api/openapi.json',
  '/healthz',
  '/readyz',
  '/1.0',
  '/1.0/cluster',
  '/1.0/operations?recursion=1',
  '/1.0/resources',
  '/nowhere',
];

let dir = '';
let sim: Sim;
let pem = '';
let find: (text: Buffer | string) => string | null;
let clusterLines: string[];
beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), 'rollcall-key-'));
  sim = await startSim({ members: 3, speed: 10 });
  pem = sim.restricted.keyPem;
  find = remnantFinder(pem);
  const other = await makeIdentity('other');
  await Promise.all([
    writeFile(join(dir, 'client.crt'), sim.restricted.certPem),
    writeFile(join(dir, 'client.key'), pem, { mode: 0o600 }),
    writeFile(join(dir, 'other.crt'), other.certPem),
    writeFile(join(dir, 'cut.key'), pem.slice(0, -60), { mode: 0o600 }),
    writeFile(join(dir, 'open.key'), pem, { mode: 0o644 }),
    writeFile(join(dir, 'bare.key'), pem.replaceAll(/-----.*-----\n?/g, ''), { mode: 0o600 }),
  ]);
  clusterLines = [
    'name: prod',
    `endpoints: ${JSON.stringify(sim.endpoints)}`,
    'clientCert: client.crt',
    'clientKey: client.key',
    `serverFingerprint: ${sim.serverFingerprint}`,
  ];
});
afterAll(async () => {
  await sim.close();
  await rm(dir, { recursive: true, force: true });
});

const nameOf = (line: string): string => line.slice(0, line.indexOf(':'));
/** Returns a cluster's configuration with one option added or replaced. */
function clusterWith(line: string): string {
  const lines = clusterLines.filter((each) => nameOf(each) !== nameOf(line));
  return `  - ${[...lines, line].join('\n    ')}\n`;
}
const settings = (...clusters: string[]): Promise<void> =>
  writeFile(join(dir, 'rollcall.yaml'), `${BEAT}clusters:\n${clusters.join('')}`);
const ENV = { ROLLCALL_LOG_LEVEL: 'trace', ROLLCALL_DATA: 'data' };

describe('invalid configuration', () => {
  /** Runs Rollcall and returns the options that it reports as invalid. */
  const invalidOptions = async (env: Record<string, string>, args: string[]): Promise<string[]> => {
    const { code, stdout, stderr } = await runProxy({ cwd: dir, env, args });
    expect(find(stdout + stderr)).toBeNull();
    expect([code, stderr]).toEqual([2, expect.stringMatching(/^rollcall: .+/)]);
    return Array.from(stderr.matchAll(/^rollcall: \S+ ([^:\s]+): /gm), ([, setting = '']) => setting);
  };

  it.each([['start'], ['check']])(
    "%s reports each cluster's error without leaking a key",
    async (command) => {
      const inOneLine = JSON.stringify(pem);
      const mistakes: [line: string, setting: string][] = [
        ['clientKey: cut.key', 'clientKey'],
        // The key without its PEM header and footer.
        ['clientKey: bare.key', 'clientKey'],
        ['clientCert: client.key', 'clientCert'],
        // A different certificate is reported as a key mismatch.
        ['clientCert: other.crt', 'clientKey'],
        ['metrics: { clientCert: client.crt, clientKey: cut.key }', 'metrics.clientKey'],
        ['metrics: { clientCert: client.key, clientKey: client.key }', 'metrics.clientCert'],
        [`metrics: { clientCert: client.crt, clientKey: ${inOneLine} }`, 'metrics.clientKey'],
        [`clientKey: ${inOneLine}`, 'clientKey'],
        [`clientCert: ${inOneLine}`, 'clientCert'],
        [`name: ${inOneLine}`, 'name'],
        [`endpoints: [${inOneLine}]`, 'endpoints[0]'],
        [`serverFingerprint: ${inOneLine}`, 'serverFingerprint'],
        [`name: ${pem.split('\n')[1]}`, 'name'],
      ];
      // Give each cluster a unique name, unless the name is the invalid option.
      const clusters = mistakes.map(([line], index) =>
        clusterWith(line).replace('name: prod', `name: c${index}`),
      );
      await settings(...clusters);
      expect(await invalidOptions(ENV, [command])).toEqual(
        mistakes.map(([, setting], index) => `clusters[${index}].${setting}`),
      );
    },
  );

  it.each([
    ['the name of a setting', () => clusterWith(`${JSON.stringify(pem)}: x`)],
    ['invalid YAML', () => clusterWith(`clientKey: ${pem}`)],
  ])('does not leak a key pasted as %s', async (_what, cluster) => {
    await settings(cluster());
    await invalidOptions(ENV, ['start']);
  });

  it('does not leak a key set in environment variables', async () => {
    await rm(join(dir, 'rollcall.yaml'), { force: true });
    const names = [
      'LXD_CLIENT_KEY',
      'LXD_CLIENT_CERT',
      'LXD_ENDPOINTS',
      'ROLLCALL_LISTEN',
      'ROLLCALL_LOG_LEVEL',
    ];
    const env = {
      LXD_SERVER_FINGERPRINT: sim.serverFingerprint,
      ...Object.fromEntries(names.map((name) => [name, pem])),
    };
    // Each line of the key is parsed as a separate endpoint.
    expect([...new Set(await invalidOptions(env, ['start']))].toSorted()).toEqual(names.toSorted());
  });

  it('does not leak a key passed as a token or an argument', async () => {
    for (const args of [['enroll', pem], ['start', '--config', pem], [pem], ['history', pem]]) {
      const { code, stdout, stderr } = await runProxy({ cwd: dir, env: {}, args });
      expect(code).not.toBe(0);
      expect(find(stdout + stderr)).toBeNull();
    }
  });
});

async function expectNothingIn(folder: string): Promise<void> {
  const names = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = names.filter((entry) => entry.isFile());
  expect(files.length).toBeGreaterThan(0);
  for (const file of files) {
    const bytes = await readFile(join(file.parentPath, file.name));
    expect([file.name, find(bytes)]).toEqual([file.name, null]);
  }
}

describe('a run with many failures', () => {
  it('leaks no key to responses, verbose logs or disk', async () => {
    await settings(clusterWith('clientKey: open.key'));
    const proxy = await startProxy({ cwd: dir, env: ENV });
    const responses: string[] = [];
    const requestAll = async (): Promise<void> => {
      for (const path of PATHS) responses.push(await (await fetch(proxy.url + path)).text());
    };
    const board = async (): Promise<string> => (await fetch(`${proxy.url}/api/clusters/prod`)).text();
    await expect.poll(board, POLL_OPTIONS).toContain('"node-3"');
    await requestAll();
    await sim.control.garbage('node-2', 'not-json');
    await sim.control.kill('node-3');
    await expect.poll(board, POLL_OPTIONS).toMatch(/"state":"(?:silent|wrong)"/);
    await requestAll();
    await sim.control.refuseCertificate(true);
    await expect.poll(board, POLL_OPTIONS).toMatch(/untrusted|forbidden/);
    await requestAll();
    await sim.control.refuseCertificate(false);
    await sim.control.mend();
    const { stdout, stderr } = await proxy.stop();
    expect(stderr).toContain('the key can be read by others');
    expect(stdout).toContain('"msg":"change"');
    expect(responses.length).toBe(PATHS.length * 3);
    for (const text of [...responses, stdout, stderr]) expect(find(text)).toBeNull();
    await expectNothingIn(join(dir, 'data'));
  });

  it('does not log the key on a pin mismatch', async () => {
    await settings(clusterWith(`serverFingerprint: ${'ab'.repeat(32)}`));
    const proxy = await startProxy({ cwd: dir, env: ENV });
    await expect.poll(proxy.output, POLL_OPTIONS).toContain('certificate does not match the pin');
    const { stdout, stderr } = await proxy.stop();
    expect(find(stdout + stderr)).toBeNull();
    await expectNothingIn(join(dir, 'data'));
  });

  it('redacts the key from an uncaught error', async () => {
    await settings(clusterWith('name: prod'));
    const env = { ...ENV, NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(CRASH)}` };
    const proxy = await startProxy({ cwd: dir, env });
    await expect.poll(proxy.output, POLL_OPTIONS).toContain('Rollcall crashed with an uncaught exception');
    const { code, stdout, stderr } = await proxy.stop();
    expect(code).toBe(1);
    expect(stdout).toContain('boom (PEM not shown)');
    expect(find(stdout + stderr)).toBeNull();
    await expectNothingIn(join(dir, 'data'));
  });
});

it('opens no inspector on SIGUSR1', async () => {
  await settings(clusterWith('name: prod'));
  const proxy = await startProxy({ cwd: dir, env: ENV });
  process.kill(Number(proxy.pid), 'SIGUSR1');
  await expect.poll(proxy.output, POLL_OPTIONS).toContain('the inspector is disabled');
  expect((await fetch(`${proxy.url}/healthz`)).status).toBe(200);
  const { stdout, stderr } = await proxy.stop();
  expect(stdout + stderr).not.toContain('Debugger listening');
});
