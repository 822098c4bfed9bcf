import { once } from 'node:events';
import { type IncomingHttpHeaders, type RequestListener, createServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { text } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { parseCommandLine } from '#core/cli/command-line.ts';
import type { Environment } from '#core/config/environment.ts';
import type { Files } from '#core/config/files.ts';
import { parseConfig } from '#core/config/parse-config.ts';
import { makePair } from '#core/config/testing/certificates.ts';
import { parse, problemsOf } from '#core/config/testing/settings.ts';
import { DAY_MS } from '#core/domain/time.ts';
import { escapeLines } from '#core/util/escape-control-characters.ts';
import type { MaintenanceReport } from '#core/wire/maintenance-run.ts';
import type { MaintenanceStep } from '#core/wire/maintenance-summary.ts';
import { targetsService } from '#features/setup/service/context.ts';
import { isCommandOf } from '#testing/commands.ts';
import { maintenanceCommand } from './maintenance.ts';

const ID = '0b9d2a4e-5d0f-4c5e-9a53-3f1f6f0c7d11';
const RUNS = '/api/clusters/prod/maintenance';
const CONFLICT = { status: 409, json: { code: 'conflict', message: 'node-1 is not ready.', remedy: null } };

function runAt(step: MaintenanceStep, changes: Partial<MaintenanceReport> = {}): MaintenanceReport {
  const member = { stepSinceMs: 0, gates: [], evidence: null, kernelBefore: null, kernelAfter: null };
  return {
    id: ID,
    by: null,
    state: 'running',
    waitFor: 'reboot',
    startedAtMs: 0,
    endedAtMs: null,
    pause: null,
    current: 'node-1',
    members: [
      { ...member, name: 'node-1', step },
      { ...member, name: 'node-2', step: 'waiting' },
    ],
    commands: [],
    log: [],
    downtime: [],
    ...changes,
  };
}

type Reply = { status?: number; json?: unknown; location?: string } | 'reset';
type Pair = { cert: string; key: string };

/** Serves the replies of each route in order, and repeats the last one. */
async function serve(routes: Record<string, Reply[]> = {}, tls?: Pair) {
  const replies: Record<string, Reply[]> = {
    'GET /api/clusters': [{ json: { clusters: [{ key: 'prod', name: 'Production' }] } }],
    [`GET ${RUNS}`]: [{ json: { refusal: null, runs: [runAt('ready')] } }],
    [`GET ${RUNS}/${ID}`]: [{ json: runAt('ready') }],
    ...routes,
  };
  const requests: { route: string; headers: IncomingHttpHeaders; body: unknown }[] = [];
  const respond: RequestListener = (request, response) =>
    void text(request).then((body) => {
      const route = `${request.method} ${request.url}`;
      requests.push({ route, headers: request.headers, body: JSON.parse(body || 'null') });
      const queue = replies[route] ?? [];
      const reply = (queue.length > 1 ? queue.shift() : queue[0]) ?? { status: 404 };
      if (reply === 'reset') return response.destroy();
      if (reply.location !== undefined) response.setHeader('location', reply.location);
      return response.writeHead(reply.status ?? 200).end(JSON.stringify(reply.json));
    });
  const server = tls === undefined ? createServer(respond) : createTlsServer(tls, respond);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const address = `127.0.0.1:${z.object({ port: z.number() }).parse(server.address()).port}`;
  const url = `${tls === undefined ? 'http' : 'https'}://${address}`;
  return { address, url, env: { ROLLCALL_URL: url }, requests };
}

async function run(args: string[], env: Environment, contents: Record<string, string> = {}) {
  const line = parseCommandLine(['maintenance', ...args], '1.0.0');
  if (line.kind === 'print') return { ...line.output, progress: [] };
  if (!isCommandOf('maintenance ', line.command)) throw new Error(`parsed as ${line.command}`);
  const files: Files = {
    read(path) {
      const content = contents[path.slice(1)];
      if (content === undefined) throw Object.assign(new Error(path), { code: 'ENOENT' });
      return content;
    },
    mode: () => 0o600,
    accessClass: () => 'owner',
  };
  const progress: string[] = [];
  const output = await maintenanceCommand(line.command, {
    given: line.given,
    env,
    cwd: '/',
    files,
    readSettings: () => parseConfig({ env, flags: {}, cwd: '/', files, nowMs: Date.now() }),
    onProgress: (message) => progress.push(message),
    pollIntervalMs: 1,
  });
  return { ...output, progress };
}

const reports = (...replies: Reply[]) => ({ [`GET ${RUNS}/${ID}`]: replies });

describe('connection', () => {
  const certificate = (): Promise<Pair> =>
    makePair('rollcall', new Date(0), new Date(Date.now() + 90 * DAY_MS), ['localhost']);

  test('sends the token from the environment, or from a file if one is given', async () => {
    const { env, requests } = await serve();
    await run(['status'], { ...env, ROLLCALL_TOKEN: 'one' });
    expect(requests.at(-1)?.headers.authorization).toBe('Bearer one');
    await run(['status', '--token-file', 'token'], { ...env, ROLLCALL_TOKEN: 'one' }, { token: 'two\r\n' });
    expect(requests.at(-1)?.headers.authorization).toBe('Bearer two');
  });

  test('uses the configured address without a URL', async () => {
    const { address } = await serve();
    expect(await run(['status'], { ROLLCALL_LISTEN: address })).toMatchObject({ exitCode: 0 });
  });

  test('its variables are not reported as misspelled configuration', () => {
    expect(problemsOf(parse(null, { ROLLCALL_URL: 'https://localhost', ROLLCALL_TOKEN: 'one' }))).toEqual([]);
  });

  test('keeps the base path of the URL', async () => {
    const { url, requests } = await serve();
    await run(['status', '--url', `${url}/rollcall/`], {});
    expect(requests[0]?.route).toBe('GET /rollcall/api/clusters');
  });

  test('does not need the service configuration if it has a URL', () => {
    const given = { values: {}, switches: new Set<never>(), operand: null };
    const request = { command: 'maintenance wait', given, cwd: '/' } as const;
    expect(targetsService({ ...request, env: {} }, () => false)).toBe(true);
    expect(targetsService({ ...request, env: { ROLLCALL_URL: 'https://x' } }, () => false)).toBe(false);
  });

  test('sends nothing to a server with an untrusted certificate, and does not retry', async () => {
    const { env, requests } = await serve({}, await certificate());
    expect(await run(['wait'], env)).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('--ca-file'),
    });
    expect(requests).toEqual([]);
  });

  test('trusts --ca-file only for the names in the certificate', async () => {
    const pair = await certificate();
    const { url } = await serve({}, pair);
    const status = (at: string) => run(['status', '--url', at, '--ca-file', 'ca'], {}, { ca: pair.cert });
    expect(await status(url.replace('127.0.0.1', 'localhost'))).toMatchObject({ exitCode: 0 });
    expect(await status(url)).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('not trusted') });
  });

  test('accepts only the configured certificate at the configured address', async () => {
    const pair = await certificate();
    const { address } = await serve({}, pair);
    const env = { ROLLCALL_LISTEN: address, ROLLCALL_TLS_CERT: 'cert', ROLLCALL_TLS_KEY: 'key' };
    expect(await run(['status'], env, pair)).toMatchObject({ exitCode: 0 });
    expect((await run(['status'], env, await certificate())).stderr).toContain('not trusted');
  });

  test('does not follow a redirect', async () => {
    const other = await serve();
    const location = `${other.url}/api/clusters`;
    const { env } = await serve({ 'GET /api/clusters': [{ status: 302, location }] });
    expect(await run(['status'], env)).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('302') });
    expect(other.requests).toEqual([]);
  });

  test('selects one of several clusters by ID or name, and never guesses', async () => {
    const clusters = [
      { key: 'lab', name: 'Lab' },
      { key: 'prod', name: 'Production' },
    ];
    const { env } = await serve({ 'GET /api/clusters': [{ json: { clusters } }] });
    expect(await run(['abort'], env)).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('lab, prod'),
    });
    for (const name of ['prod', 'Production'])
      expect(await run(['status', '--cluster', name], env)).toMatchObject({ exitCode: 0 });
  });

  test.each([
    [['status', '--token', 'SECRET'], 'unknown option'],
    [['status', '--token-file', 'SECRET'], '--token-file: cannot read'],
    [['status', '--token-file', 'empty'], 'not an API token'],
    [['status', '--url', 'https://ana:SECRET@localhost'], '--url'],
    [['status', '--url', 'localhost:8484'], '--url'],
    [['status', '--ca-file', 'empty'], 'no certificate'],
    [['status', '--run', '../actions'], '--run'],
    [['wait', '--timeout', '10'], '--timeout'],
    [['start', '--wait-for', 'never'], '--wait-for'],
    [['start', '--members', 'a,'], '--members'],
    [['continue'], 'MEMBER'],
    [['continue', ''], 'MEMBER'],
    [['override', 'node-1'], '--gates'],
  ])('rejects %j without a request', async (args, problem) => {
    const { env, requests } = await serve();
    const { exitCode, stderr } = await run(args, env, { empty: '' });
    expect([exitCode, stderr, requests]).toEqual([2, expect.stringContaining(problem), []]);
    expect(stderr).not.toContain('SECRET');
  });
});

describe('start', () => {
  test('selects all members by default', async () => {
    const members = [{ server_name: 'node-1' }, { server_name: 'node-2' }];
    const { env, requests } = await serve({
      'GET /api/clusters/prod': [{ json: { snapshot: { members } } }],
      [`POST ${RUNS}`]: [{ status: 202, json: runAt('gates') }],
    });
    expect((await run(['start', '--wait-for', 'continue'], env)).stdout).toContain(ID);
    expect(requests.at(-1)).toMatchObject({
      headers: { 'x-rollcall': '1' },
      body: { members: ['node-1', 'node-2'], waitFor: 'continue' },
    });
  });

  test('names the ID to retry with if the response is lost', async () => {
    const { env, requests } = await serve({ [`POST ${RUNS}`]: ['reset'] });
    const { exitCode, stderr } = await run(['start', '--members', 'node-1'], env);
    const { id } = z.object({ id: z.string() }).parse(requests.at(-1)?.body);
    expect([exitCode, stderr]).toEqual([1, expect.stringContaining(`--run ${id}`)]);
  });

  test('with --dry-run, prints the plan and starts nothing', async () => {
    const gates = [{ id: 'quorum', label: 'Quorum', state: 'failed', message: 'node-3 is offline.' }];
    const evacuation = { refusal: null, effects: [], toType: null, observedAtMs: 0 };
    const members = [{ name: 'node-1', isLeader: true, gates, evacuation }];
    const json = { observedAtMs: 0, refusal: null, members };
    const { env, requests } = await serve({ [`POST ${RUNS}/plan`]: [{ json }] });
    const { stdout } = await run(['start', '--members', 'node-1', '--dry-run'], env);
    expect(stdout).toMatch(/^1\. node-1 \(leader\)\n.*quorum +failed +node-3 is offline/s);
    expect(requests.map(({ route }) => route)).not.toContain(`POST ${RUNS}`);
  });
});

describe('wait', () => {
  test('outlasts a restart of Rollcall and prints only the ready member', async () => {
    const evacuating = { json: runAt('evacuating') };
    const { env } = await serve(
      reports(evacuating, evacuating, 'reset', { status: 502 }, { json: runAt('ready') }),
    );
    const { exitCode, stdout, progress } = await run(['wait'], env);
    expect([exitCode, stdout]).toEqual([0, 'node-1\n']);
    expect(progress).toEqual([
      'node-1 (1 of 2): evacuating\n',
      expect.stringContaining('ECONNRESET'),
      expect.stringContaining('502'),
    ]);
  });

  test.each([
    ['done', 3],
    ['paused', 4],
    ['aborted', 5],
  ] as const)('prints no member for a run that is %s, and exits with %i', async (state, exitCode) => {
    const { env } = await serve(reports({ json: runAt('ready', { state }) }));
    expect(await run(['wait'], env)).toMatchObject({ exitCode, stdout: '' });
    const { stdout } = await run(['wait', '--json'], env);
    expect(JSON.parse(stdout)).toMatchObject({ outcome: state, member: null, run: { id: ID } });
  });

  test('exits with 6 after the timeout', async () => {
    const { env } = await serve(reports({ json: runAt('evacuating') }));
    expect(await run(['wait', '--timeout', '1s'], env)).toMatchObject({ exitCode: 6, stdout: '' });
  });

  test('fails immediately if the token is rejected', async () => {
    const { env } = await serve(reports({ status: 401 }));
    expect(await run(['wait'], env)).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('ROLLCALL_TOKEN'),
    });
  });
});

describe('commands', () => {
  const COMMANDS = `POST ${RUNS}/${ID}/commands`;

  test.each([
    [['abort'], { command: 'abort' }],
    [['continue', 'node-1'], { command: 'continue', member: 'node-1' }],
    [
      ['override', 'node-1', '--gates', 'capacity,check:ceph'],
      { command: 'override', member: 'node-1', gates: ['capacity', 'check:ceph'] },
    ],
  ])('sends %j', async (args, body) => {
    const { env, requests } = await serve({ [COMMANDS]: [{ json: runAt('ready') }] });
    expect(await run(args, env)).toMatchObject({ exitCode: 0 });
    expect(requests.at(-1)?.body).toEqual(body);
  });

  test.each([
    [['continue', 'node-1'], 0],
    [['skip', 'node-1'], 1],
  ])('%j exits with %i if Rollcall is still starting', async (args, exitCode) => {
    const { env } = await serve({ [COMMANDS]: ['reset', { status: 503 }, { json: runAt('returning') }] });
    expect(await run(args, env)).toMatchObject({ exitCode });
  });

  test.each([
    ['restoring', 'running', 0],
    ['evacuating', 'running', 1],
    ['returning', 'aborted', 1],
  ] as const)(
    'a rejected continue at the step %s of a %s run exits with %i',
    async (step, state, exitCode) => {
      const { env } = await serve({ [COMMANDS]: [CONFLICT], ...reports({ json: runAt(step, { state }) }) });
      expect(await run(['continue', 'node-1'], env)).toMatchObject({ exitCode });
    },
  );
});

describe('status', () => {
  test('does not call a member ready while it is down', async () => {
    const { env } = await serve(reports({ json: runAt('ready', { host: 'down' }) }));
    const { stdout } = await run(['status'], env);
    expect(stdout).toContain('node-1 (1 of 2): down, as planned');
    expect(stdout).not.toContain('ready');
  });

  test('escapes cluster text for terminals, and preserves it in JSON', async () => {
    const message = 'disk\u001B[2J\nRun is done\u202E\u009B';
    const json = runAt('evacuating', { state: 'paused', pause: { kind: 'failure', message, atMs: 0 } });
    const { env } = await serve(reports({ json }));
    expect((await run(['status'], env)).stdout).toContain(
      'disk[U+001B][2J[U+000A]Run is done[U+202E][U+009B]\n',
    );
    const { stdout } = await run(['status', '--json'], env);
    expect(JSON.parse(escapeLines(stdout))).toMatchObject({ pause: { message } });
  });

  test('distinguishes exact, bounded and unknown downtime', async () => {
    const instance = {
      project: 'p',
      member: 'node-1',
      interruptions: 2,
      status: 'Running',
      location: 'node-1',
    };
    const downtime = [
      { ...instance, name: 'a', downtimeMs: 12_000, isExact: true },
      { ...instance, name: 'b', downtimeMs: 4200, isExact: false },
      { ...instance, name: 'c', downtimeMs: null, isExact: false },
    ];
    const json = runAt('done', { state: 'done', endedAtMs: 1, current: null, downtime });
    const { stdout } = await run(['status'], (await serve(reports({ json }))).env);
    expect(stdout).toMatch(/p\/a +12 s .*p\/b +at most 5 s .*p\/c +unknown /s);
  });
});

test.each([
  ['node-1', 'ready', 0],
  ['node-1', 'restoring', 1],
  ['node-2', 'ready', 1],
] as const)('wait %s while node-1 is %s exits with %i', async (member, step, exitCode) => {
  const { env } = await serve(reports({ json: runAt('gates') }, { json: runAt(step) }));
  expect(await run(['wait', member], env)).toMatchObject({ exitCode });
});
