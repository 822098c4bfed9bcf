// Runs the manual's curl and pylxd examples after `rollcall setup`. It needs the build, but no browser.

import { execFile } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';
import * as z from 'zod/mini';
import { whyMissing } from '../fixtures.ts';
import { type AfterSetup, startAfterSetup } from '../fixtures/after-setup.ts';
import { exampleWith, examplesIn } from '../fixtures/manual-examples.ts';

const ROOT = join(import.meta.dirname, '../..');
const ACCESS = 'docs/access.md';
const ACTIONS = 'docs/actions.md';
const SHORT_URL = 'http://127.0.0.1:8484';
const SETUP_URL = 'https://rollcall.example.org:8484';
const CLIENT_LINE = /^client = .*\n/m;
const Incidents = z.object({ items: z.array(z.object({ id: z.string() })) });

type Example = { page: string; code: string };
const execute = promisify(execFile);

function allExamples(language: string, pattern: RegExp): Example[] {
  const examples = globSync(['README.md', 'docs/**/*.md'], { cwd: ROOT })
    .flatMap((page) => examplesIn(page, language).map((code) => ({ page, code })))
    .filter(({ code }) => pattern.test(code));
  expect(examples).not.toEqual([]);
  return examples;
}
const curlExamples = (): Example[] => allExamples('sh', /^curl /m);
const pylxdExamples = (): Example[] => allExamples('python', /pylxd/);

let site: AfterSetup;
/** The client's directory, which has only the files that the manual puts there. */
let home = '';

function run(program: string, options: readonly string[], code: string) {
  const typed = code.replaceAll(SHORT_URL, site.url).replaceAll(SETUP_URL, site.url);
  const env = {
    PATH: process.env['PATH'],
    // Selects another release of pylxd.
    PYTHONPATH: process.env['PYTHONPATH'],
    HOME: home,
    // Many companies set this, and it takes precedence over `session.verify`.
    REQUESTS_CA_BUNDLE: 'other-ca.crt',
  };
  return execute(program, [...options, '-c', typed], { cwd: home, env, timeout: 60_000 });
}
const shell = (code: string) => run('bash', ['-e', '-o', 'pipefail'], code);
/** Only Debian's Python can import the python3-pylxd package. */
const python = (code: string) => run('/usr/bin/python3', ['-u'], code);

/** Runs the commands for the Rollcall host, and waits until the token is valid and the cluster is read. */
async function createCredentials(page: string): Promise<void> {
  await shell(`
    sudo() { "$@"; }
    rollcall() (cd .. && "${process.execPath}" "${ROOT}/compiled/main.js" "$@")
    ${exampleWith(page, 'sh', 'token create').replace('/etc/rollcall', site.dir)}`);
  await expect(() => shell(exampleWith(ACCESS, 'sh', 'curl '))).toPass({ timeout: 30_000 });
  await expect.poll(async () => (await site.request('/readyz')).status).toBe(200);
}

/** The manual's way to create `client` with the installed release of pylxd. */
async function pylxdClient(): Promise<string> {
  const current = exampleWith(ACCESS, 'python', 'session=session');
  const { stdout } = await python('import inspect, pylxd; print(inspect.signature(pylxd.Client))');
  return stdout.includes('session')
    ? current
    : current.replace(CLIENT_LINE, exampleWith(ACCESS, 'python', 'lambda'));
}

async function causeIncident(): Promise<string> {
  const firstId = async (): Promise<string> =>
    Incidents.parse(await (await site.request('/api/incidents')).json()).items[0]?.id ?? '';
  await site.control.kill('node-2');
  await expect.poll(firstId, { timeout: 60_000 }).not.toBe('');
  return firstId();
}

test('every page with a client example links to what it needs after setup', () => {
  for (const { page } of [...curlExamples(), ...pylxdExamples()])
    if (page !== ACCESS) expect(readFileSync(join(ROOT, page), 'utf8'), page).toContain('access.md#programs');
});

test.describe('after setup', () => {
  const missing = whyMissing('curl', 'pylxd');
  test.skip(missing !== undefined, missing);
  // The tests share one installation, and the last one leaves a member down.
  test.describe.configure({ mode: 'default' });

  test.beforeAll(async () => {
    site = await startAfterSetup();
    home = join(site.dir, 'client');
    await mkdir(home);
    // Without this, curl exits with 0 after an HTTP error.
    await writeFile(join(home, '.curlrc'), 'fail\n');
    await writeFile(join(home, 'other-ca.crt'), rootCertificates.join('\n'));
    await createCredentials(ACCESS);
  });
  test.afterAll(() => site?.close());

  test('the pylxd examples read the members', async () => {
    const client = await pylxdClient();
    for (const { page, code } of pylxdExamples().filter((example) => example.page !== ACCESS)) {
      const { stdout } = await python(code.replace(CLIENT_LINE, client).replace('"elm"', '"node-1"'));
      expect(stdout, page).toContain('Online');
    }
  });

  test('pylxd receives an event', async () => {
    const listening = python((await pylxdClient()) + exampleWith(ACCESS, 'python', 'events()'));
    let output = '';
    listening.child.stdout?.on('data', (text: string) => (output += text));
    // Events are not replayed, and the example does not say when it is connected.
    const received = expect(async () => {
      await site.control.setDescription('node-1', crypto.randomUUID());
      expect(output).toContain('cluster-member-updated');
    }).toPass({ timeout: 30_000 });
    await Promise.race([listening, received]).finally(() => listening.child.kill());
    expect(output).toContain('/1.0/cluster/members/node-1');
  });

  test('pylxd verifies the certificate for events', async () => {
    const distrusting = `${await pylxdClient()}session.verify = "other-ca.crt"\n`;
    await expect(python(distrusting + exampleWith(ACCESS, 'python', 'events()'))).rejects.toThrow(
      'CERTIFICATE_VERIFY_FAILED',
    );
  });

  test('the curl examples succeed', async () => {
    const [curlWithOptions = ''] = exampleWith(ACCESS, 'sh', 'curl ').split(SETUP_URL);
    await site.enableActions();
    await createCredentials(ACTIONS);
    // The guard rails reject an evacuation during the incident that the report needs.
    await shell(exampleWith(ACTIONS, 'sh', 'curl '));
    const incident = await causeIncident();
    for (const { page, code } of curlExamples().filter((example) => example.page !== ACTIONS)) {
      const typed = code.includes(SHORT_URL) ? code.replaceAll(/^curl /gm, curlWithOptions) : code;
      await test.step(page, () => shell(typed.replace('incident=ID', `incident=${incident}`)));
    }
    expect((await shell('cat *.md')).stdout).toContain('node-2');
  });
});
