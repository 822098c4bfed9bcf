import { existsSync } from 'node:fs';
import { chown, mkdir, mkdtemp, readFile, readdir, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import type { Config } from '#core/config/config.ts';
import { DEFAULT_ALERTS } from '#core/config/options/alerts.ts';
import { historyFile } from '#core/history/location/location.ts';
import { acquireLock } from '#core/history/location/lock.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { Batch } from '#core/history/store.ts';
import type { MemberFact } from '#core/history/stored/member.ts';
import { damageBlock, damageHeader, execute } from '#core/history/testing/damage.ts';
import { runUpkeep, valueOf } from '#core/history/testing/store-suite.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { isCommandOf } from '#testing/commands.ts';
import { parseCommandLine } from '../command-line.ts';
import { EXIT, type Output } from '../output.ts';
import { history } from './history.ts';

const PID = 4711;
const NOW_MS = Date.UTC(2026, 10, 25, 18);

let dir: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'rollcall-cli-'));
});
afterEach(() => rm(dir, { recursive: true }));

const inside = (name: string): string => join(dir, name);

const configOf = (data: string): Config => ({
  listen: { host: '127.0.0.1', port: 0 },
  insecureListen: false,
  hosts: [],
  tls: null,
  publicUrl: null,
  trustedProxies: [],
  access: null,
  alerts: DEFAULT_ALERTS,
  timeZone: 'UTC',
  store: null,
  dataDir: inside(data),
  logLevel: 'info',
  rollCallIntervalMs: 2000,
  probeIntervalMs: 2000,
  history: { retention: DEFAULT_RETENTION },
  clusters: [],
  file: null,
  source: 'test',
});

/** Parses and runs a command. An export to stdout is included in the returned output. */
async function run(
  args: string[],
  data = 'data',
  progress = { isTTY: false, write: (_text: string) => {} },
): Promise<Output> {
  const line = parseCommandLine(['history', ...args], '1.2.3');
  if (line.kind === 'print') return line.output;
  if (!isCommandOf('history', line.command)) throw new Error('no command of the history');
  const out = new PassThrough();
  const written = text(out);
  const output = await history(line.command, {
    config: configOf(data),
    given: line.given,
    pid: PID,
    cwd: dir,
    out,
    progress,
  });
  out.end();
  return { ...output, stdout: (await written) + output.stdout };
}

const SINCE = { atMs: NOW_MS, witnessed: false };
const MEMBER: MemberFact = {
  server_name: 'n1',
  url: '',
  database: true,
  status: 'Online',
  message: '',
  architecture: '',
  roles: [],
  failure_domain: '',
  description: '',
  config: {},
  groups: [],
  statusSince: SINCE,
  probe: { state: 'pending', version: null, failure: null, since: SINCE, observed: null },
};

const batch = (cluster: string, seq: number): Batch => ({
  cluster,
  run: 'run',
  seq,
  atMs: NOW_MS + seq * 1000,
  // Unicode line separators must not split a line of the export.
  facts: [
    {
      kind: 'member',
      name: 'n1',
      fromMs: NOW_MS + seq * 1000,
      value: { ...MEMBER, description: `${seq}\u2028\u0085` },
    },
  ],
  changes: [],
  occurrences: [],
  samples: [],
});

/** Records a history with two clusters. */
async function record(): Promise<void> {
  const opened = await openSqlite(historyFile(inside('data')));
  if (!opened.ok) throw new Error(opened.error.message);
  for (const seq of [1, 2, 3])
    for (const cluster of ['prod', 'lab'])
      expect(await opened.value.write(batch(cluster, seq))).toMatchObject({ ok: true });
  await opened.value.close();
}

test.each([[['--size']], [['export']], [['backup', 'b.db']], [['check']]])(
  '%j reports a missing history in one line and creates none',
  async (args) => {
    expect(await run(args)).toEqual({
      exitCode: EXIT.wrongSettings,
      stdout: '',
      stderr:
        `rollcall: there is no history yet: ${inside('data/rollcall.db')} does not exist; ` +
        'set the data directory with ROLLCALL_DATA or "data" in rollcall.yaml, or start Rollcall\n',
    });
    expect(existsSync(inside('data'))).toBe(false);
  },
);

test('prints the usage and fails without arguments', async () => {
  const { exitCode, stderr } = await run([]);
  expect(exitCode).toBe(EXIT.wrongSettings);
  expect(stderr).toMatch(/^Usage: rollcall history /);
});

describe('with a history', () => {
  beforeEach(record);

  test('reports the size per cluster', async () => {
    const { exitCode, stdout } = await run(['--size']);
    expect(exitCode).toBe(EXIT.ok);
    expect(stdout).toMatch(/^prod +1 +0 +2026-11-25 18:00:01 UTC +2026-11-25 18:00:03 UTC$/m);
    expect(stdout).toMatch(/^lab +1 /m);
  });

  test.each(['check', 'backup'])(
    '%s shows its progress only in a terminal, and clears it',
    async (command) => {
      const progressOf = async (isTTY: boolean): Promise<string[]> => {
        const written: string[] = [];
        const args = command === 'backup' ? [command, inside('b.db'), '--force'] : [command];
        const output = await run(args, 'data', { isTTY, write: (line) => void written.push(line) });
        expect(output).toMatchObject({ exitCode: EXIT.ok, stderr: '' });
        return written;
      };
      expect(await progressOf(false)).toEqual([]);
      const written = await progressOf(true);
      expect(written).toContain('\r\u001B[Kchecking recorded: row 2 ...');
      expect(written.at(-1)).toBe('\r\u001B[K');
    },
  );

  test('an export and import round trip is byte-identical', async () => {
    expect(await run(['export', inside('all.ndjson')])).toMatchObject({ exitCode: EXIT.ok });
    const exported = await readFile(inside('all.ndjson'), 'utf8');
    expect((await run(['export'])).stdout).toBe(exported);
    expect(await run(['import', inside('all.ndjson')], 'other')).toMatchObject({ exitCode: EXIT.ok });
    expect((await run(['export'], 'other')).stdout).toBe(exported);
  });

  test('export and import state what they leave out', async () => {
    expect((await run(['export'])).stderr).toMatch(/^Not exported: API tokens.*--with-tokens/);
    expect((await run(['export', '--with-tokens', inside('all')])).stdout).toMatch(/^Not exported: queued/m);
    expect((await run(['import', inside('all')], 'other')).stdout).toContain('No active API tokens');
    expect((await run(['export', '--with-tokens', '--cluster', 'lab'])).exitCode).toBe(EXIT.wrongSettings);
  });

  test('exports a single cluster if it exists', async () => {
    const { exitCode, stdout } = await run(['export', '--cluster', 'lab']);
    expect(exitCode).toBe(EXIT.ok);
    expect(stdout).toContain('"lab"');
    expect(stdout).not.toContain('"prod"');
    expect(await run(['export', '--cluster', 'prd', inside('x')])).toEqual({
      exitCode: EXIT.wrongSettings,
      stdout: '',
      stderr: 'rollcall: --cluster: the history has no cluster "prd"; did you mean prod?\n',
    });
    expect((await run(['export', '--cluster', 'elsewhere'])).stderr).toContain('it has lab, prod');
    expect(existsSync(inside('x'))).toBe(false);
  });

  test('a closed reader ends the export with a one-line error', async () => {
    const out = new PassThrough();
    out.destroy();
    const line = parseCommandLine(['history', 'export'], '1.2.3');
    if (line.kind === 'print' || line.command !== 'history export') throw new Error('not understood');
    const output = await history(line.command, {
      config: configOf('data'),
      given: line.given,
      pid: PID,
      cwd: dir,
      out,
      progress: new PassThrough(),
    });
    expect(output).toMatchObject({ exitCode: EXIT.failed, stdout: '' });
    expect(output.stderr).toMatch(/^rollcall: .*rollcall\.db could not be exported: .*\n$/);
  });

  test('a backup exports the same data as the original', async () => {
    expect(await run(['backup', inside('rollcall.db')])).toMatchObject({ exitCode: EXIT.ok, stderr: '' });
    expect((await run(['export'], '.')).stdout).toBe((await run(['export'])).stdout);
  });

  test('a backup can have a relative name that looks like a URI', async () => {
    const cwd = process.cwd();
    onTestFinished(() => process.chdir(cwd));
    process.chdir(dir);
    expect(await run(['backup', 'file:b.db'])).toMatchObject({ exitCode: EXIT.ok, stderr: '' });
    expect((await readdir(dir)).toSorted()).toEqual(['data', 'file:b.db']);
  });

  test('a backup includes the accepted certificates, the addresses and the session keys', async () => {
    const names = ['prod.endpoints.json', 'prod.pin.json', 'session.keys'];
    for (const name of [...names, 'removed.pin.json']) await writeFile(inside(`data/${name}`), name);
    await run(['backup', inside('b.db')]);
    await rm(inside('data/removed.pin.json'));
    expect((await run(['backup', inside('b.db'), '--force'])).stdout).toContain(names.join(', '));
    expect(await readdir(inside('b.db.files'))).toEqual(names);
    expect(await readFile(inside('b.db.files/prod.pin.json'), 'utf8')).toBe('prod.pin.json');
    expect((await stat(inside('b.db.files/session.keys'))).mode & 0o777).toBe(0o600);
  });

  describe.runIf(process.geteuid?.() === 0)('a backup by root', () => {
    const accessOf = async (name: string) => {
      const { uid, gid, mode } = await stat(inside(`backups/${name}`));
      return [uid, gid, mode & 0o777];
    };
    beforeEach(async () => {
      await mkdir(inside('backups'));
      await chown(inside('backups'), 1234, 5678);
    });

    test.each(['new', "root's"])('gives a directory that is %s the owner of the file', async (state) => {
      if (state !== 'new') await mkdir(inside('backups/b.db.files'), { mode: 0o700 });
      await writeFile(inside('data/session.keys'), 'keys');
      await run(['backup', inside('backups/b.db')]);
      expect(await accessOf('b.db')).toEqual([1234, 5678, 0o600]);
      expect(await accessOf('b.db.files')).toEqual([1234, 5678, 0o700]);
      expect(await accessOf('b.db.files/session.keys')).toEqual([1234, 5678, 0o600]);
    });

    test("hands over the service's files, but not a file of root that it links to", async () => {
      for (const name of ['private', 'data/prod.pin.json']) await writeFile(inside(name), name);
      for (const name of ['data', 'data/prod.pin.json']) await chown(inside(name), 1234, 5678);
      await symlink(inside('private'), inside('data/session.keys'));
      await run(['backup', inside('backups/b.db')]);
      expect(await accessOf('b.db.files/prod.pin.json')).toEqual([1234, 5678, 0o600]);
      expect(await accessOf('b.db.files/session.keys')).toEqual([0, 0, 0o600]);
    });
  });

  test.each([['export'], ['backup']])(
    '%s to a missing directory fails with a one-line error',
    async (name) => {
      const { exitCode, stderr } = await run([name, inside('not/there')]);
      expect(exitCode).toBe(EXIT.failed);
      expect(stderr).toMatch(/^rollcall: .*could not be .*\n$/);
    },
  );

  test('rejects an import over an existing history or while Rollcall runs', async () => {
    await run(['export', inside('all.ndjson')]);
    const refused = await run(['import', inside('all.ndjson')]);
    expect(refused).toMatchObject({ exitCode: EXIT.failed });
    expect(refused.stderr).toContain('the database already contains history');
    const lock = acquireLock(inside('other'), 12);
    expect(await run(['import', inside('all.ndjson')], 'other')).toEqual({
      exitCode: EXIT.wrongSettings,
      stdout: '',
      stderr: `rollcall: data: ${inside('other')} is in use by process 12; stop that process before importing\n`,
    });
    if (lock.ok) lock.value.release();
    expect(await run(['import', inside('all.ndjson')], 'other')).toMatchObject({ exitCode: EXIT.ok });
  });

  test('reports an import error with its line number', async () => {
    const { stdout } = await run(['export']);
    await writeFile(inside('short.ndjson'), stdout.split('\n').slice(0, 4).join('\n'));
    const { exitCode, stderr } = await run(['import', inside('short.ndjson')], 'other');
    expect(exitCode).toBe(EXIT.failed);
    expect(stderr).toMatch(/short\.ndjson could not be imported into .*: line 5: unexpected end of file\n$/);
    expect((await run(['import', inside('missing.ndjson')], 'other')).stderr).toMatch(/: ENOENT: .*\n$/);
  });

  test('a valid history passes the check and an invalid one fails', async () => {
    expect(await run(['check'])).toEqual({
      exitCode: EXIT.ok,
      stdout: `${historyFile(inside('data'))}: no errors found\n`,
      stderr: '',
    });
    await writeFile(inside('rollcall.db'), 'no database '.repeat(100));
    const { exitCode, stderr } = await run(['check'], '.');
    expect(exitCode).toBe(EXIT.failed);
    expect(stderr).toMatch(/^rollcall: .*rollcall\.db: Rollcall's database is damaged .*\n$/);
  });
});

describe('with damage after a good backup', () => {
  const ADVICE =
    /^rollcall: .*: Rollcall's database is damaged \(.+\); stop Rollcall and restore a backup .*\n$/;
  const nightly = (): Promise<Output> => run(['backup', inside('b.db'), '--force']);
  let file: string;
  let good: Buffer;
  beforeEach(async () => {
    await record();
    file = historyFile(inside('data'));
    await writeFile(inside('data/session.keys'), 'earlier');
    await nightly();
    good = await readFile(inside('b.db'));
    await writeFile(inside('data/session.keys'), 'later');
  });

  test.each([
    ['a table', () => damageBlock(file, 'facts')],
    ['an index', () => damageBlock(file, 'changes_by_time')],
    ['the header', () => damageHeader(file)],
  ])('a lost block of %s fails backup and check, and replaces nothing', async (_title, damage) => {
    damage();
    const failed = { exitCode: EXIT.failed, stdout: '', stderr: expect.stringMatching(ADVICE) };
    expect([await nightly(), await run(['check'])]).toEqual([failed, failed]);
    expect(good.equals(await readFile(inside('b.db')))).toBe(true);
    expect(await readFile(inside('b.db.files/session.keys'), 'utf8')).toBe('earlier');
    expect((await readdir(dir)).toSorted()).toEqual(['b.db', 'b.db.files', 'data']);
  });

  test('an unreadable row is backed up with a warning, and the last intact backup stays', async () => {
    expect(await nightly()).toMatchObject({ exitCode: EXIT.ok, stderr: '' });
    good = await readFile(inside('b.db'));
    execute(file, `UPDATE facts SET value = '{' WHERE from_ms = ${NOW_MS + 1000}`);
    expect(await nightly()).toMatchObject({
      exitCode: EXIT.ok,
      stderr: expect.stringMatching(/damaged row .+ in facts/),
    });
    expect(good.equals(await readFile(inside('b.db')))).toBe(false);
    expect((await nightly()).stderr).toContain('b.db.intact');
    expect(good.equals(await readFile(inside('b.db.intact')))).toBe(true);
  });
});

describe('a backup over an earlier one', () => {
  const DAY_MS = 86_400_000;
  const QUIET = { exitCode: EXIT.ok, stderr: '' };
  const nightly = (): Promise<Output> => run(['backup', inside('b.db'), '--force']);
  const names = async (): Promise<string[]> =>
    (await readdir(dir)).filter((name) => name !== 'data').toSorted();
  /** Runs Rollcall for a moment, `days` after the first recording. */
  async function recordLater(days: number, retention = DEFAULT_RETENTION): Promise<void> {
    const store = valueOf(await openSqlite(historyFile(inside('data'))));
    const later = batch('prod', (days * DAY_MS) / 1000);
    valueOf(await store.write({ ...later, run: `day-${days}`, seq: 1 }));
    await runUpkeep(store, later.atMs, retention);
    await store.close();
  }
  const loseHistory = (): Promise<void> => writeFile(historyFile(inside('data')), '');
  let good: Buffer;
  beforeEach(async () => {
    await record();
    await writeFile(inside('data/session.keys'), 'earlier');
    await nightly();
    good = await readFile(inside('b.db'));
    await writeFile(inside('data/session.keys'), 'later');
  });

  test('keeps all parts of the backup of a lost history, and the next nights leave them alone', async () => {
    await writeFile(inside('b.db.intact'), 'intact');
    await loseHistory();
    await recordLater(1);
    expect(await nightly()).toMatchObject({
      exitCode: EXIT.ok,
      stderr: expect.stringMatching(/^rollcall: .*shares nothing .*b\.db\.kept-1; .*restore.*\n$/),
    });
    const first = await readFile(inside('b.db'));
    await recordLater(2);
    expect(await nightly()).toMatchObject(QUIET);
    expect(first.equals(await readFile(inside('b.db')))).toBe(false);
    expect(await names()).toEqual([
      'b.db',
      'b.db.files',
      'b.db.kept-1',
      'b.db.kept-1.files',
      'b.db.kept-1.intact',
    ]);
    expect(await readFile(inside('b.db.kept-1.files/session.keys'), 'utf8')).toBe('earlier');

    await loseHistory();
    await recordLater(3);
    expect((await nightly()).stderr).toContain('b.db.kept-2');
    expect(good.equals(await readFile(inside('b.db.kept-1')))).toBe(true);
  });

  test('keeps it if the new history is still empty, but does not keep an empty one', async () => {
    await loseHistory();
    await valueOf(await openSqlite(historyFile(inside('data')))).close();
    expect((await nightly()).stderr).toContain('b.db.kept-1');
    await recordLater(1);
    expect(await nightly()).toMatchObject(QUIET);
  });

  test.each([
    ['retention', { ...DEFAULT_RETENTION, changesMs: DAY_MS / 24 }],
    ['the size limit', { ...DEFAULT_RETENTION, maxBytes: 0 }],
  ])('replaces it although %s has deleted its whole period', async (_title, retention) => {
    await recordLater(0.25, retention);
    const store = valueOf(await openSqlite(historyFile(inside('data'))));
    expect(valueOf(await store.last('prod'))?.firstMs).toBeGreaterThan(NOW_MS + DAY_MS / 24);
    await store.close();
    expect(await nightly()).toMatchObject(QUIET);
    expect(await names()).toEqual(['b.db', 'b.db.files']);
  });

  test('keeps a damaged backup, which cannot be compared', async () => {
    const damaged = (await readFile(inside('b.db'))).fill(7, 0, 64);
    await writeFile(inside('b.db'), damaged);
    expect((await nightly()).stderr).toMatch(/could not be compared.*b\.db\.kept-1/);
    expect(damaged.equals(await readFile(inside('b.db.kept-1')))).toBe(true);
  });

  test('replaces an empty file', async () => {
    await writeFile(inside('b.db'), '');
    expect(await nightly()).toMatchObject(QUIET);
    expect(await names()).toEqual(['b.db', 'b.db.files']);
  });

  test.runIf(process.geteuid?.() === 0)('gives the new backup the owner of the kept one', async () => {
    await chown(inside('b.db'), 1234, 5678);
    await loseHistory();
    await recordLater(1);
    await nightly();
    for (const name of ['b.db', 'b.db.files', 'b.db.kept-1'])
      expect((await stat(inside(name))).uid).toBe(1234);
  });
});
