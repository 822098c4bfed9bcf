// Runs Rollcall with its history in PostgreSQL, including database restarts and moving the history there.

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { openPostgres } from '#core/history/postgres.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import { ChangesResponse } from '#core/wire/history.ts';
import { StatusHistory } from '#core/wire/series.ts';
import { SettingsResponse } from '#core/wire/settings.ts';
import { startSim, type Sim } from '#sim/sim.ts';
import { eventually } from '../contract/eventually.ts';
import { writeConfig } from '../fixtures/clusters.ts';
import { runProxy } from '../proxy-process.ts';
import { startPgBouncer, whyNoPgBouncer } from './pgbouncer.ts';
import {
  PASSWORD,
  type PostgresServer,
  type TestDatabase,
  startPostgres,
  whyNoPostgres,
} from './postgres-server.ts';
import { startRestartableProxy, type RestartableProxy } from './restartable-proxy.ts';

const KEY = 'prod';
const BEAT_MS = 500;

const whyNot = whyNoPostgres();

describe.skipIf(whyNot !== undefined)(
  `Rollcall on PostgreSQL${whyNot === undefined ? '' : ` (${whyNot})`}`,
  () => {
    let server: PostgresServer;
    beforeAll(async () => {
      server = await startPostgres();
    });
    afterAll(() => server?.close());

    const undo: (() => Promise<unknown>)[] = [];
    let place: TestDatabase;
    let url = '';
    let sim: Sim;
    let cwd = '';
    let number = 0;
    beforeEach(async () => {
      place = await server.makeDatabase();
      url = `postgres://rollcall@127.0.0.1:${place.port}/${place.database}`;
      cwd = await mkdtemp(join(tmpdir(), 'rollcall-on-postgres-'));
      undo.push(() => rm(cwd, { recursive: true, force: true }));
      await writeFile(join(cwd, 'database.secret'), `${PASSWORD}\n`, { mode: 0o600 });
      sim = await startSim({ members: 3, speed: 20, instances: 0 });
      undo.push(() => sim.close());
      await settings({});
    });
    afterEach(async () => {
      for (const step of undo.splice(0).toReversed()) await step();
      await server.start();
    });

    const settings = (more: Record<string, unknown>) =>
      writeConfig(cwd, cwd, {
        clusters: new Map([[KEY, sim]]),
        beatMs: BEAT_MS,
        certificate: 'restricted',
        more,
      });
    const store = () => ({ store: { postgres: url, passwordFile: 'database.secret' } });
    const watchFrom = async (dataDir = 'data'): Promise<RestartableProxy> => {
      const watch = await startRestartableProxy({ key: KEY, cwd, dataDir: join(cwd, dataDir) });
      undo.push(() => watch.kill());
      return watch;
    };
    /** Sets a unique description on a member and waits until the live state shows it. */
    const change = async (watch: RestartableProxy): Promise<string> => {
      const [name = ''] = (await sim.control.members()).map((each) => each.name);
      number += 1;
      const description = `v${number}`;
      await sim.control.setDescription(name, description);
      await eventually(async () => {
        expect((await watch.cluster()).snapshot.members[0]?.description).toBe(description);
      });
      return description;
    };
    const doctor = () => command('doctor');
    const recording = async (watch: RestartableProxy) => (await watch.cluster()).snapshot.recording;
    const changeUntil = async (
      watch: RestartableProxy,
      state: 'recording' | 'failing',
    ): Promise<string[]> => {
      const values: string[] = [];
      await eventually(async () => {
        values.push(await change(watch));
        expect((await recording(watch)).state).toBe(state);
      });
      return values;
    };
    const recorded = async (watch: RestartableProxy): Promise<RecordedChange[]> =>
      ChangesResponse.parse(await watch.ask('/changes?kind=description&limit=1000')).changes.toReversed();
    const untilRecorded = (watch: RestartableProxy, description: string) =>
      eventually(async () => {
        expect((await recorded(watch)).at(-1)?.after).toBe(description);
      });
    /** Repeats the change, because one that falls into a takeover or a reload may become the new baseline. */
    const changeUntilRecorded = async (watch: RestartableProxy): Promise<void> => {
      const values: string[] = [];
      await eventually(async () => {
        values.push(await change(watch));
        expect(values).toContain((await recorded(watch)).at(-1)?.after);
      });
    };
    /** Changes are only detected once a baseline has been recorded. */
    const firstRecorded = async (watch: RestartableProxy): Promise<string> => {
      await changeUntil(watch, 'recording');
      const description = await change(watch);
      await untilRecorded(watch, description);
      return description;
    };
    const storeOf = async (watch: RestartableProxy) =>
      SettingsResponse.parse(await (await fetch(`${watch.url}/api/settings`)).json()).record;
    const command = async (...args: string[]) => {
      const { code, stdout, stderr } = await runProxy({ cwd, args });
      const output = stdout + stderr;
      expect(output).not.toContain(PASSWORD);
      return { code, output };
    };

    it('stays live during a database outage and records each change once', async () => {
      await settings(store());
      const watch = await watchFrom();
      const values = [await firstRecorded(watch)];
      await server.stop();
      values.push(...(await changeUntil(watch, 'failing')));
      // An interrupted write reports the server's shutdown message until it is retried.
      await eventually(async () => {
        expect((await recording(watch)).reason).toContain('no connection to the database');
      });
      values.push(await change(watch));
      await server.start();
      values.push(...(await changeUntil(watch, 'recording')));
      values.push(await change(watch));
      await untilRecorded(watch, values.at(-1) ?? '');
      expect((await recorded(watch)).map(({ after }) => after).slice(-values.length)).toEqual(values);
      expect(watch.output()).toContain('history is not being recorded');
      expect(watch.output()).not.toMatch(/Warning:/);
      expect(watch.output()).not.toContain(PASSWORD);
      expect(await command('history', 'check')).toEqual({ code: 0, output: `${url}: no errors found\n` });
    });

    it('starts while the database is down and records once it is up', async () => {
      await settings(store());
      await server.stop();
      const watch = await watchFrom();
      await changeUntil(watch, 'failing');
      await server.start();
      await changeUntil(watch, 'recording');
      await untilRecorded(watch, await change(watch));
    });

    it('resumes where another proxy stopped', async () => {
      await settings(store());
      const first = await watchFrom('one');
      await changeUntil(first, 'recording');
      const second = await watchFrom('two');
      const before = await change(second);
      await untilRecorded(second, before);
      await first.kill();
      await changeUntilRecorded(second);
      const all = await recorded(second);
      expect(new Set(all.map(({ after }) => after)).size).toBe(all.length);
      expect(StatusHistory.parse(await second.ask('/trails')).blind.map(({ cause }) => cause)).toContain(
        'not-running',
      );
      expect((await command('history', 'check')).code).toBe(0);
    });

    it('moves its history from SQLite while running', async () => {
      const watch = await watchFrom();
      const before = await firstRecorded(watch);
      const { code, output } = await command(
        'history',
        'move',
        '--to',
        url,
        '--password-file',
        'database.secret',
      );
      expect(output).toMatch(/: [\d,]+ rows, matching .*rollcall\.db as of /);
      expect(code).toBe(0);
      await settings(store());
      await eventually(async () => expect((await storeOf(watch)).file).toBe(url));
      await changeUntilRecorded(watch);
      expect((await recorded(watch)).map(({ after }) => after)).toContain(before);
      const values = await (await fetch(`${watch.url}/api/settings`)).text();
      expect(values).toContain(url);
      expect(values).not.toContain(PASSWORD);
    });

    it('keeps using its file if the configured database has no history', async () => {
      const watch = await watchFrom();
      const before = await firstRecorded(watch);
      await watch.stop();
      await settings(store());
      await watch.start();
      await untilRecorded(watch, await change(watch));
      expect((await recorded(watch)).map(({ after }) => after)).toContain(before);
      expect(watch.output()).toContain(`rollcall history move --to ${url}`);
      expect((await doctor()).output).toMatch(
        /^warning +history +postgres:.* no history yet, so .* is used/m,
      );
      expect((await command('history', '--size')).output).toContain('rollcall.db');
      expect(await server.query(place, `select to_regnamespace('rollcall') as made`)).toEqual([
        { made: null },
      ]);
    });

    describe('with DATABASE_URL and an existing history file', () => {
      const schemas = () => server.query(place, `select from pg_namespace where nspname = 'rollcall'`);
      const envWith = (password: string) => ({
        DATABASE_URL: url.replace('@', `:${password}@`),
        ROLLCALL_DATA: join(cwd, 'data'),
      });
      const startWith = async (env: Record<string, string>) => {
        const watch = await startRestartableProxy({ key: KEY, cwd, env });
        undo.push(() => watch.kill());
        return watch;
      };
      let before = '';
      beforeEach(async () => {
        const watch = await watchFrom();
        before = await firstRecorded(watch);
        await watch.stop();
      });

      it.each([
        ['has no history yet', PASSWORD],
        ['cannot be read', 'the-password-of-another-program'],
      ])('uses the file and warns if the database %s', async (state, password) => {
        const env = envWith(password);
        const watch = await startWith(env);
        expect((await recorded(watch)).map(({ after }) => after)).toContain(before);
        expect((await storeOf(watch)).file).toContain('rollcall.db');
        await watch.stop();
        const outputs = [watch.output()];
        for (const line of [
          'doctor',
          'history check',
          'history export all.ndjson',
          'history import all.ndjson',
          'token list',
        ]) {
          const { stdout, stderr } = await runProxy({ cwd, env, args: line.split(' ') });
          outputs.push(stdout + stderr);
        }
        for (const output of outputs) {
          expect(output).toContain(`the database in DATABASE_URL ${state}`);
          expect(output).toContain('unset DATABASE_URL');
          expect(output).not.toContain(password);
        }
        expect(await schemas()).toEqual([]);
      });

      it('uses the file if the database has only empty tables', async () => {
        const empty = openPostgres(place);
        expect(await empty.lastChangeId()).toMatchObject({ ok: true });
        await empty.close();
        expect((await storeOf(await startWith(envWith(PASSWORD)))).file).toContain('rollcall.db');
      });

      it('uses the database after a move, even if it is down at a later start', async () => {
        expect(
          (await command('history', 'move', '--to', url, '--password-file', 'database.secret')).code,
        ).toBe(0);
        const watch = await startWith(envWith(PASSWORD));
        expect((await storeOf(watch)).file).toBe(url);
        await watch.stop();
        await server.stop();
        await watch.start();
        expect((await storeOf(watch)).file).toBe(url);
        expect(watch.output()).not.toContain('DATABASE_URL');
      });
    });

    it.skipIf(whyNoPgBouncer() !== undefined)(
      'reports PgBouncer in transaction mode at startup and in doctor',
      async () => {
        const pooler = await startPgBouncer(place, { pool_mode: 'transaction' });
        undo.push(() => pooler.close());
        url = url.replace(`:${place.port}/`, `:${pooler.port}/`);
        await settings(store());
        expect((await doctor()).output).toMatch(
          /^problem +history +postgres:.*transaction or statement mode/m,
        );
        const watch = await watchFrom();
        await eventually(() => expect(watch.output()).toContain('pool_mode = session'));
      },
    );

    it.skipIf(whyNoPgBouncer() !== undefined)('records through PgBouncer in session mode', async () => {
      const pooler = await startPgBouncer(place, { pool_mode: 'session' });
      undo.push(() => pooler.close());
      url = url.replace(`:${place.port}/`, `:${pooler.port}/`);
      await settings(store());
      const watch = await watchFrom();
      await firstRecorded(watch);
      expect((await doctor()).output).toMatch(/^ok +history retention proxies +postgres:/m);
      expect(watch.output()).not.toContain('pool_mode');
    });

    it('follows a switchover to the second host of the URL', async () => {
      const first = await startPostgres();
      undo.push(() => first.close());
      const { database } = await first.makeDatabase();
      const second = await startPostgres({ standbyOf: first });
      undo.push(() => second.close());
      url = `postgres://rollcall@127.0.0.1:${first.port},127.0.0.1:${second.port}/${database}`;
      await settings(store());
      const leader = await watchFrom('one');
      const values = [await firstRecorded(leader)];
      const follower = await watchFrom('two');
      await first.stop();
      await first.demote();
      await first.start();
      await eventually(async () => {
        values.push(await change(leader));
        expect((await recording(leader)).reason).toContain('read-only standby');
      });
      await second.query({ database }, 'select pg_promote()');
      await changeUntil(leader, 'recording');
      values.push(await change(follower));
      await untilRecorded(follower, values.at(-1) ?? '');
      expect((await recorded(follower)).map(({ after }) => after)).toEqual(expect.arrayContaining(values));
      const members = `select from rollcall.live where part like 'member %'`;
      expect(await second.query({ database }, members)).toHaveLength(3);
      expect((await doctor()).output).toMatch(/^ok +history retention proxies +postgres:/m);
    });

    it('tells doctor that a process polls before that process has registered', async () => {
      await settings(store());
      await firstRecorded(await watchFrom());
      // A switchover empties this table. The constraint keeps it empty while doctor runs.
      await server.query(place, 'alter table rollcall.proxies add check (false) not valid');
      await server.query(place, 'delete from rollcall.proxies');
      expect((await doctor()).output).toMatch(/^ok +history retention proxies +postgres:/m);
    });

    it('supports the history commands or names an alternative', async () => {
      await settings(store());
      const watch = await watchFrom();
      await firstRecorded(watch);
      expect((await command('check')).output).toContain(`store      ${url}, not encrypted`);
      expect((await command('history', '--size')).output).toMatch(/^postgres:.*: [\d.]+ [kM]B$/m);
      expect((await command('history', 'export', 'all.ndjson')).output).toMatch(/^all\.ndjson: \d+ rows$/m);
      expect(await readFile(join(cwd, 'all.ndjson'), 'utf8')).toContain('"description"');
      const backup = await command('history', 'backup', 'rollcall.dump');
      expect(backup).toEqual({ code: 1, output: expect.stringContaining('pg_dump --schema=rollcall') });
      expect((await doctor()).output).toMatch(
        /^ok +history retention proxies +postgres:.* readable, .* polls the clusters on behalf of /m,
      );
      await server.stop();
      expect((await doctor()).output).toMatch(/^problem +history +postgres:.*ECONNREFUSED/m);
      expect(await command('history', 'check')).toEqual({
        code: 1,
        output: expect.stringMatching(/^rollcall: .*ECONNREFUSED.*\n$/),
      });
    });
  },
);
