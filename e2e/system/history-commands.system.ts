// Tests the `rollcall history` commands: size, export, import, backup and check.

import { chown, mkdir, mkdtemp, open, readFile, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { startSim, type Sim } from '#sim/sim.ts';
import { readReleased } from '#testing/released.ts';
import { eventually } from '../contract/eventually.ts';
import { writeConfig } from '../fixtures/clusters.ts';
import { type ProxyProcess, runProxy, startProxy } from '../proxy-process.ts';

const DESCRIPTION = 'written down';

const Size = z.object({
  size: z.object({
    bytes: z.number(),
    clusters: z.array(z.object({ cluster: z.string(), members: z.number() })),
  }),
  forecast: z.object({ total: z.number() }),
  maxBytes: z.number(),
});

describe('history commands', () => {
  let cwd = '';
  let sim: Sim;
  let proxy: ProxyProcess;
  beforeAll(async () => {
    cwd = await mkdtemp(join(tmpdir(), 'rollcall-commands-'));
    sim = await startSim({ members: 3, speed: 20, instances: 0 });
    const clusters = new Map([['prod', sim]]);
    await writeConfig(cwd, cwd, { clusters, beatMs: 500, certificate: 'restricted' });
  });
  afterAll(async () => {
    await proxy?.stop();
    await sim.close();
    await rm(cwd, { recursive: true });
  });

  async function history(args: string[], dataDir = 'data') {
    const env = { ROLLCALL_DATA: dataDir };
    const { code, ...output } = await runProxy({ cwd, env, args: ['history', ...args] });
    return { exitCode: code, ...output };
  }
  async function expectSuccess(args: string[], dataDir?: string): Promise<string> {
    const { exitCode, stdout, stderr } = await history(args, dataDir);
    const unexpected = stderr.replace(/^Not exported: .*\n/, '');
    expect({ exitCode, stderr: unexpected }).toEqual({ exitCode: 0, stderr: '' });
    return stdout;
  }
  /** Expects a failure with a one-line error message. */
  async function expectFailure(args: string[], dataDir?: string) {
    const { exitCode, stdout, stderr } = await history(args, dataDir);
    expect(stdout).toBe('');
    expect(stderr.trimEnd().split('\n')).toHaveLength(1);
    return { exitCode, line: stderr.trimEnd() };
  }
  async function startRecording(): Promise<void> {
    proxy = await startProxy({ cwd });
    const [member] = await sim.control.members();
    await sim.control.setDescription(member?.name ?? '', DESCRIPTION);
    await eventually(async () => expect(await expectSuccess(['export'])).toContain(DESCRIPTION));
  }
  async function stopRecording(): Promise<void> {
    expect((await proxy.stop()).code).toBe(0);
  }
  const inside = (name: string): string => join(cwd, name);

  describe('before the first start', () => {
    it.each([[['--size']], [['export']], [['backup', 'b.db']], [['check']]])(
      '%j reports that no history exists',
      async (args) => {
        const { exitCode, line } = await expectFailure(args, 'unused');
        expect(exitCode).toBe(2);
        expect(line).toContain(`${inside('unused/rollcall.db')} does not exist`);
        expect(line).toContain('ROLLCALL_DATA');
        await expect(stat(inside('unused'))).rejects.toMatchObject({ code: 'ENOENT' });
      },
    );
  });

  describe('while Rollcall is recording', () => {
    beforeAll(startRecording);
    afterAll(stopRecording);

    it('--size reports the current and projected size as a table and as JSON', async () => {
      const text = await expectSuccess(['--size']);
      expect(text).toMatch(/^prod +3 /m);
      expect(text).toMatch(/^total +[\d.]+ [kM]B +[\d.]+ [MG]B$/m);
      expect(text).toMatch(/^The projected size is within history\.maxSize \(4GiB\)\.$/m);
      const { size, forecast, maxBytes } = Size.parse(JSON.parse(await expectSuccess(['--size', '--json'])));
      expect(size.clusters).toEqual([{ cluster: 'prod', members: 3 }]);
      expect(size.bytes).toBeGreaterThan(10_000);
      expect(forecast.total).toBeGreaterThan(size.bytes);
      expect(maxBytes).toBe(4 * 2 ** 30);
    });

    it('check finds no errors', async () => {
      expect(await expectSuccess(['check'])).toMatch(/no errors found/);
    });

    it('creates a restorable backup, and overwrites one only with --force', async () => {
      await expectSuccess(['backup', 'backup.db']);
      expect((await stat(inside('backup.db'))).mode & 0o777).toBe(0o600);
      const { exitCode, line } = await expectFailure(['backup', 'backup.db']);
      expect(exitCode).toBe(2);
      expect(line).toMatch(/backup\.db already exists; .*--force/);
      await expectSuccess(['backup', '--force', 'backup.db']);
      await mkdir(inside('restored'));
      await writeFile(inside('restored/rollcall.db'), await readFile(inside('backup.db')));
      await expectSuccess(['check'], 'restored');
      expect(await expectSuccess(['export'], 'restored')).toContain(DESCRIPTION);
    });

    it('restricts the database and exports to their owner', async () => {
      expect((await stat(inside('data/rollcall.db'))).mode & 0o777).toBe(0o600);
      await expectSuccess(['export', 'private.ndjson']);
      expect((await stat(inside('private.ndjson'))).mode & 0o777).toBe(0o600);
    });

    it('refuses a second start, and names the process', async () => {
      const { code, stdout, stderr } = await runProxy({ cwd });
      expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
      expect(stderr).toContain(`${inside('data')} is in use by process ${proxy.pid};`);
      expect(stderr).toMatch(/^rollcall: .*ROLLCALL_DATA.*\n$/);
    });

    it('rejects an import', async () => {
      await expectSuccess(['export', 'live.ndjson']);
      const { exitCode, line } = await expectFailure(['import', 'live.ndjson']);
      expect(exitCode).toBe(2);
      expect(line).toMatch(new RegExp(`is in use by process ${proxy.pid}; stop that process`));
    });
  });

  describe('after recording has stopped', () => {
    let exported = '';
    beforeAll(async () => {
      await startRecording();
      await stopRecording();
      exported = await expectSuccess(['export']);
      await writeFile(inside('all.ndjson'), exported);
    });

    it('imports an export without loss, and rejects a second import', async () => {
      await expectSuccess(['import', 'all.ndjson'], 'imported');
      expect(await expectSuccess(['export'], 'imported')).toBe(exported);
      await expectSuccess(['check'], 'imported');
      const { exitCode, line } = await expectFailure(['import', 'all.ndjson'], 'imported');
      expect(exitCode).toBe(1);
      expect(line).toMatch(/empty/);
    });

    it('imports nothing from an invalid file', async () => {
      const lines = exported.split('\n');
      await writeFile(inside('wrong.ndjson'), lines.with(5, '{"odd": true}').join('\n'));
      const { exitCode, line } = await expectFailure(['import', 'wrong.ndjson'], 'wrong');
      expect(exitCode).toBe(1);
      expect(line).toMatch(/wrong\.ndjson could not be imported into .*: line 6: /);
      await expectSuccess(['import', 'all.ndjson'], 'wrong');
    });

    it('imports a file with a BOM, CRLF and a trailing empty line', async () => {
      await writeFile(inside('windows.ndjson'), `\uFEFF${exported.replaceAll('\n', '\r\n')}\r\n`);
      await expectSuccess(['import', 'windows.ndjson'], 'windows');
      expect(await expectSuccess(['export'], 'windows')).toBe(exported);
    });

    it('rejects 100 MB on one line', async () => {
      await writeFile(inside('long.ndjson'), Buffer.alloc(100_000_000, 'x'));
      expect((await expectFailure(['import', 'long.ndjson'], 'long')).line).toMatch(/line 1: longer than/);
    });

    it('keeps recording with damaged rows, which check finds', async () => {
      await expectSuccess(['import', 'all.ndjson'], 'rows');
      const database = new DatabaseSync(inside('rows/rollcall.db'));
      database.exec(
        `update facts set value = '{"cut' where value is not null; update samples set data = x'ff'`,
      );
      database.close();
      const { exitCode, stderr } = await history(['check'], 'rows');
      expect(exitCode).toBe(1);
      expect(stderr).toMatch(/damaged row \d+ in facts: .*invalid JSON[^]*restore a backup/);
      const again = await startProxy({ cwd, env: { ROLLCALL_DATA: 'rows' } });
      try {
        const [member] = await sim.control.members();
        await sim.control.setDescription(member?.name ?? '', 'after the damage');
        await eventually(async () =>
          expect(await expectSuccess(['export'], 'rows')).toContain('after the damage'),
        );
        expect(again.output()).toContain('a stored row is damaged');
      } finally {
        await again.stop();
      }
    });

    it('warns about an empty database file', async () => {
      await mkdir(inside('empty'));
      await writeFile(inside('empty/rollcall.db'), '');
      expect((await expectFailure(['check'], 'empty')).line).toContain('the file is empty');
      const { stdout, stderr } = await runProxy({ cwd, env: { ROLLCALL_DATA: 'empty' } });
      expect(stdout + stderr).toContain('exists but is empty');
    });

    it('reads a store of format 3 without changing it', async () => {
      await mkdir(inside('older'));
      const original = readReleased('rollcall.db');
      await writeFile(inside('older/rollcall.db'), original);
      for (const args of [['--size'], ['check'], ['export', 'older.ndjson'], ['backup', 'older.db']])
        await expectSuccess(args, 'older');
      expect((await readFile(inside('older/rollcall.db'))).equals(original)).toBe(true);
    });

    it.runIf(process.geteuid?.() === 0)(
      "leaves no root-owned files in the service's data directory",
      async () => {
        const uid = 4242;
        await mkdir(inside('service'));
        await chown(inside('service'), uid, uid);
        for (const args of [
          ['import', 'all.ndjson'],
          ['check'],
          ['backup', 'service/b.db'],
          ['export', 'service/e'],
        ])
          await expectSuccess(args, 'service');
        const names = await readdir(inside('service'));
        expect(names).toContain('rollcall.db-shm');
        for (const name of names) expect((await stat(inside(`service/${name}`))).uid, name).toBe(uid);
      },
    );

    it('resumes recording after an import', async () => {
      await expectSuccess(['import', 'all.ndjson'], 'resumed');
      const again = await startProxy({ cwd, env: { ROLLCALL_DATA: 'resumed' } });
      expect((await again.stop()).code).toBe(0);
      expect(await expectSuccess(['export'], 'resumed')).toContain(DESCRIPTION);
      await expectSuccess(['check'], 'resumed');
    });

    it('exits with 1 when the file is damaged', async () => {
      await mkdir(inside('damaged'));
      const file = inside('damaged/rollcall.db');
      await expectSuccess(['backup', file]);
      const handle = await open(file, 'r+');
      // Corrupt the data but not the first page, which holds the file header.
      await handle.write(Buffer.alloc(20_000, 7), 0, 20_000, 8192);
      await handle.close();
      const { exitCode, stdout, stderr } = await history(['check'], 'damaged');
      expect(exitCode, stdout).toBe(1);
      expect(stderr).not.toMatch(/^ +at |node:internal/m);
    });
  });
});
