// Tests the store and its connections against real PostgreSQL servers and PgBouncer, without a running Rollcall.

import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { CompiledQuery, PostgresQueryCompiler } from 'kysely';
import {
  afterAll,
  afterEach,
  beforeAll,
  beforeEach,
  describe,
  expect,
  it,
  onTestFinished,
  test,
} from 'vitest';
import { z } from 'zod';
import { systemFiles } from '#core/config/files.ts';
import { readPostgresUrl } from '#core/config/options/store.ts';
import { ConfigDiagnostics } from '#core/config/problems.ts';
import type { StoreLocation, PostgresLocation } from '#core/history/location/location.ts';
import { WITHOUT_CONFIGURATION } from '#core/history/migration/convert.ts';
import { openStore, readHistory } from '#core/history/open.ts';
import { openPostgres } from '#core/history/postgres.ts';
import { connectClient } from '#core/history/sql/postgres/connect.ts';
import { prepare } from '#core/history/sql/postgres/format.ts';
import { POLLING_LEASE } from '#core/history/sql/postgres/peers.ts';
import { connectPostgres } from '#core/history/sql/postgres/postgres.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { HistoryStore } from '#core/history/store.ts';
import { withoutAddedFacts } from '#core/history/testing/added-facts.ts';
import { DAY_0, DISPLAY, batch, change, fact, lifecycle, sample } from '#core/history/testing/batches.ts';
import { expectNothingLost } from '#core/history/testing/killed-writers.ts';
import { pastQueries, periodicQueries } from '#core/history/testing/periodic-queries.ts';
import { inLayoutsOf } from '#core/history/testing/released-layouts.ts';
import { type Scratch, makeScratch } from '#core/history/testing/scratch.ts';
import { sizeLimitTests } from '#core/history/testing/size-limit-suite.ts';
import { historyStoreTests, valueOf } from '#core/history/testing/store-suite.ts';
import { exportHistory } from '#core/history/transfer/export.ts';
import { importHistory } from '#core/history/transfer/import.ts';
import { moveHistory } from '#core/history/transfer/move.ts';
import { checkHistory } from '#core/history/upkeep/check.ts';
import { inspectConnection } from '#core/history/upkeep/postgres-inspect.ts';
import { readSize } from '#core/history/upkeep/size.ts';
import { openPeerDatabase } from '#core/peers/database.ts';
import { readReleased } from '#testing/released.ts';
import { eventually } from '../contract/eventually.ts';
import { startRelay } from '../fixtures/relay.ts';
import { freePort } from '../proxy-process.ts';
import { startPgBouncer, whyNoPgBouncer } from './pgbouncer.ts';
import { PASSWORD, type PostgresServer, startPostgres, whyNoPostgres } from './postgres-server.ts';

const OUTCOME = `select inet_server_port() || ' ' || ssl as outcome from pg_stat_ssl where pid = pg_backend_pid()`;
const HBA = `
  hostnossl tls_only all all reject
  hostssl plain_only all all reject
  host all,replication all all scram-sha-256
`;

/** A migration changes only the header of an export. */
const migrated = (exported: string): string =>
  exported.replace(/"format":1[^}]*/, '"format":1,"storeFormat":14');
const withoutConversion = (exported: string, released: string): string =>
  withoutAddedFacts(exported, released)
    .split('\n')
    .map(inLayoutsOf(Buffer.from(released)))
    .join('\n');
const withoutFooter = (exported: string): string[] => exported.split('\n').slice(0, -2);

const whyNot = whyNoPostgres();

describe.skipIf(whyNot !== undefined)(`PostgreSQL${whyNot === undefined ? '' : ` (${whyNot})`}`, () => {
  let server: PostgresServer;
  beforeAll(async () => {
    server = await startPostgres({ hba: HBA });
  });
  // A test that fails during a database outage must not fail the next one.
  afterEach(() => server.start());
  afterAll(() => server?.close());

  // First, because the standby copies every database that exists.
  describe('connections', () => {
    /** Has no TLS. */
    let standby: PostgresServer;
    let scratch: Scratch;
    beforeAll(async () => {
      scratch = await makeScratch();
      for (const name of ['tls_only', 'plain_only']) await server.makeDatabase(name);
      standby = await startPostgres({ standbyOf: server, hasTls: false });
      await writeFile(scratch.path('right.pem'), server.authority);
      await writeFile(scratch.path('wrong.pem'), standby.authority);
    });
    afterAll(async () => {
      await Promise.all([standby?.close(), scratch?.dispose()]);
    });

    const urlOf = (rest: string, password = PASSWORD): string => `postgres://rollcall:${password}@${rest}`;
    const locationOf = (url: string): PostgresLocation => {
      const findings = new ConfigDiagnostics();
      const path = { path: url, directory: '/', spot: { where: 'test', key: 'url' } };
      const location = readPostgresUrl(path, systemFiles, findings);
      if (location === null) throw new Error(JSON.stringify(findings.problems));
      return location;
    };
    /** The port of the chosen server and whether TLS is used, or `rejected`. */
    const withRollcall = async (url: string, writes = false): Promise<string> => {
      const connected = await connectClient(locationOf(url), { writes, queryTimeoutMs: 0 }).catch(String);
      if (typeof connected === 'string') {
        expect(connected).not.toContain(PASSWORD);
        return 'rejected';
      }
      const { rows } = await connected.client.query(OUTCOME);
      await connected.client.end();
      return rows[0].outcome;
    };
    const withPsql = (url: string): Promise<string> =>
      promisify(execFile)('psql', ['-XAtwc', OUTCOME, url], {
        env: { PATH: process.env['PATH'], HOME: scratch.path('home') },
      }).then(
        ({ stdout }) => stdout.trim(),
        () => 'rejected',
      );
    const expectLikePsql = async (urls: readonly string[]): Promise<Set<string>> => {
      const outcomes = new Set<string>();
      for (const url of urls) {
        const expected = await withPsql(url);
        expect.soft(await withRollcall(url), url).toBe(expected);
        outcomes.add(expected);
      }
      return outcomes;
    };

    it.each(['disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full'])(
      'treats sslmode=%s like psql',
      async (mode) => {
        const databases = [
          `localhost:${server.port}/postgres`,
          // The certificate does not name this address.
          `127.0.0.1:${server.port}/postgres`,
          `localhost:${server.port}/tls_only`,
          `localhost:${server.port}/plain_only`,
          `localhost:${standby.port}/postgres`,
        ];
        const cas = ['', ...['right.pem', 'wrong.pem'].map((name) => `&sslrootcert=${scratch.path(name)}`)];
        const urls = databases.flatMap((database) =>
          cas.map((ca) => urlOf(`${database}?sslmode=${mode}${ca}`)),
        );
        expect((await expectLikePsql(urls)).size).toBeGreaterThan(1);
      },
    );

    it('treats a local URL without sslmode like psql', async () => {
      const urls = [server, standby].map(({ port }) => urlOf(`localhost:${port}/postgres`));
      expect(await expectLikePsql(urls)).toEqual(new Set([`${server.port} true`, `${standby.port} false`]));
    });

    it('rejects a private CA with sslrootcert=system', async () => {
      const location = locationOf(urlOf(`localhost:${server.port}/postgres?sslrootcert=system`));
      expect(await inspectConnection(location)).toMatchObject({
        error: { message: expect.stringContaining('unknown CA') },
      });
    });

    it('chooses among several hosts like psql', async () => {
      const [writable, readOnly, closed] = [server.port, standby.port, await freePort()];
      const lists = [[closed, readOnly, writable], [writable, readOnly], [writable], [readOnly]];
      const targets = ['any', 'read-write', 'read-only', 'primary', 'standby', 'prefer-standby'];
      const urls = lists.flatMap((ports) =>
        targets.map((target) =>
          urlOf(`${ports.map((port) => `127.0.0.1:${port}`).join()}/postgres?target_session_attrs=${target}`),
        ),
      );
      const others = [
        urlOf(`/postgres?host=::1,localhost&port=${closed},${writable}`),
        urlOf(`[::1]:${closed},localhost:${writable}/postgres`),
        urlOf(`localhost:${writable},localhost:${readOnly}/postgres`, 'wrong'),
      ];
      expect((await expectLikePsql([...urls, ...others])).size).toBe(3);
    });

    it('skips a standby and a host that does not respond when it needs to write', async () => {
      const silent = await startRelay(`http://127.0.0.1:${server.port}`);
      silent.cut();
      const hosts = `${new URL(silent.url).host},127.0.0.1:${standby.port},127.0.0.1:${server.port}`;
      expect(await withRollcall(urlOf(`${hosts}/postgres?connect_timeout=2`), true)).toBe(
        `${server.port} true`,
      );
      await silent.close();
    });

    it('leaves a server that becomes read-only without closing its connections', async () => {
      const first = await startPostgres();
      const { database } = await server.makeDatabase();
      await first.makeDatabase(database);
      const location = locationOf(urlOf(`127.0.0.1:${first.port},127.0.0.1:${server.port}/${database}`));
      const [store, peers] = [openPostgres(location), openPeerDatabase(location, () => {})];
      try {
        expect(valueOf(await peers.acquire(POLLING_LEASE, 'first', true))).toBe('us');
        valueOf(await store.write(batch(1, DAY_0, { changes: [change(1, DAY_0)] })));
        expect(valueOf(await store.lastChangeId())).toBe(1);
        await first.query({ database }, 'alter system set default_transaction_read_only = on');
        await first.query({ database }, 'select pg_reload_conf()');
        // The second server has no lease and no history.
        await eventually(async () =>
          expect(valueOf(await peers.renew('first', [POLLING_LEASE]))).toEqual([]),
        );
        expect(valueOf(await store.lastChangeId())).toBe(0);
        await eventually(async () =>
          expect(await first.query({ database }, 'select from rollcall.leases where until > now()')).toEqual(
            [],
          ),
        );
      } finally {
        await Promise.all([store.close(), peers.close()]);
        await first.close();
      }
    });

    it.skipIf(whyNoPgBouncer() !== undefined).each([
      [{ pool_mode: 'session' }, false],
      [{ pool_mode: 'transaction' }, true],
      [{ pool_mode: 'transaction', default_pool_size: '1' }, true],
      [{ pool_mode: 'transaction', server_round_robin: '1', default_pool_size: '2' }, true],
      [{ pool_mode: 'statement' }, true],
    ])('detects whether PgBouncer with %j shares sessions', async (settings, sharesSessions) => {
      const place = await server.makeDatabase();
      const pooler = await startPgBouncer(place, settings);
      onTestFinished(() => pooler.close());
      const location = locationOf(urlOf(`127.0.0.1:${pooler.port}/${place.database}`));
      // Concurrent checks make the pooler open several server connections.
      const results = await Promise.all([1, 2, 3].map(() => inspectConnection(location)));
      results.push(await inspectConnection(location));
      for (const result of results) expect(result).toMatchObject({ value: { sharesSessions } });
    });

    it('finds dedicated sessions with a user who may not read pg_locks', async () => {
      const place = await server.makeDatabase();
      await server.query(place, `create role hardened login password '${PASSWORD}'`);
      await server.query(place, 'revoke select on pg_locks from public');
      expect(await inspectConnection({ ...place, user: 'hardened' })).toMatchObject({
        value: { sharesSessions: false },
      });
    });
  });

  historyStoreTests('a history in it', async () => {
    const store = openPostgres(await server.makeDatabase());
    return { store, dispose: () => store.close() };
  });

  sizeLimitTests(() => server.makeDatabase());

  describe('the store', () => {
    let place: PostgresLocation;
    let scratch: Scratch;
    let opened: HistoryStore[];
    beforeEach(async () => {
      place = await server.makeDatabase();
      scratch = await makeScratch();
      opened = [];
    });
    afterEach(async () => {
      for (const store of opened) await store.close();
      await scratch.dispose();
    });
    const open = (of = place) => {
      const store = openPostgres(of);
      opened.push(store);
      return store;
    };
    const textOf = async (of: StoreLocation): Promise<string> => {
      const parts: string[] = [];
      const write = async (lines: string): Promise<void> => void parts.push(lines);
      valueOf(await exportHistory(of, write));
      return parts.join('');
    };
    const written = (seq: number) => batch(seq, DAY_0 + seq, { changes: [change(seq, DAY_0 + seq)] });

    test('two concurrent starts create the tables once', async () => {
      const answers = await Promise.all([open(), open(), open()].map((store) => store.lastChangeId()));
      expect(answers.map(valueOf)).toEqual([0, 0, 0]);
    });

    test('the lease holder records until it loses the lease', async () => {
      const store = open();
      const peers = openPeerDatabase(place, () => {});
      const take = async (run: string, replaces = true) =>
        valueOf(await peers.acquire(POLLING_LEASE, run, replaces));
      const second = { ...written(2), run: 'second', seq: 1 };
      expect(await take('first')).toBe('us');
      expect(await take('second')).toBe('another');
      valueOf(await store.write(written(1)));
      expect(await store.write(second)).toMatchObject({ error: { kind: 'elsewhere' } });
      expect(valueOf(await peers.renew('first', [POLLING_LEASE, 'another']))).toEqual([POLLING_LEASE]);
      valueOf(await peers.release('first'));
      expect(await take('second', false)).toBe('nobody');
      // The write succeeds because no other proxy holds the lease.
      valueOf(await store.write(written(2)));
      expect(await take('second')).toBe('us');
      expect(valueOf(await peers.renew('first', [POLLING_LEASE]))).toEqual([]);
      expect(await store.write(written(3))).toMatchObject({ error: { kind: 'elsewhere' } });
      valueOf(await store.write({ ...second, changes: [change(3, DAY_0 + 3)] }));
      expect(valueOf(await store.lastChangeId())).toBe(3);
      await peers.close();
    });

    test("only the lease holder's writes reach other proxies", async () => {
      const news: (string | null)[] = [];
      const [one, other] = [
        openPeerDatabase(place, () => {}),
        openPeerDatabase(place, (table) => void news.push(table)),
      ];
      const part = (body: string) => ({ cluster: 'prod', part: 'view', body });
      valueOf(await one.acquire(POLLING_LEASE, 'first', true));
      expect(valueOf(await other.acquire(POLLING_LEASE, 'second', true))).toBe('another');
      valueOf(await one.write('first', [part('"a"'), { ...part('"b\\u0000"'), part: 'pools' }], true));
      const [first, second] = valueOf(await other.read(0));
      expect([first?.body, second?.body]).toEqual(['"a"', '"b\\u0000"']);
      valueOf(await other.write('second', [part('"never"')], true));
      valueOf(await one.write('first', [part('"c"')], false));
      expect(valueOf(await other.read(second?.number ?? 0))).toMatchObject([part('"c"')]);
      await eventually(async () => {
        expect(news).toEqual(expect.arrayContaining([null, 'live']));
      });
      await Promise.all([one.close(), other.close()]);
    });

    test('a killed writer neither loses nor duplicates acknowledged writes', () =>
      expectNothingLost(place, [4, 11, 7]));

    test('reconnects after a disconnect and waits for an unavailable server', async () => {
      const store = open();
      valueOf(await store.write(written(1)));
      await server.query(
        place,
        `select pg_terminate_backend(pid) from pg_stat_activity
        where application_name = 'rollcall' and datname = current_database()`,
      );
      let seq = 2;
      await eventually(async () => valueOf(await store.write(written(seq))));
      await server.stop();
      seq += 1;
      const refused = await store.write(written(seq));
      expect(refused).toMatchObject({
        error: { kind: 'cannot-open', message: expect.stringContaining('ECONNREFUSED') },
      });
      expect(JSON.stringify(refused)).not.toContain(PASSWORD);
      await server.start();
      await eventually(async () => valueOf(await store.write(written(seq))));
      expect(valueOf(await checkHistory(place))).toEqual([]);
      const range = { cluster: 'prod', fromMs: 0, toMs: DAY_0 + 100, limit: 10 };
      expect(valueOf(await store.changes(range)).items.map(({ id }) => id)).toEqual([3, 2, 1]);
    });

    test('rejects a history in a newer format', async () => {
      valueOf(await open().lastChangeId());
      await server.query(place, 'update rollcall.format set version = 1000');
      expect(await open().lastChangeId()).toMatchObject({ error: { kind: 'newer' } });
      expect(await checkHistory(place)).toMatchObject({ error: { kind: 'newer' } });
    });

    test('a proxy superseded by a newer version loses writes and lease but still gets messages', async () => {
      const store = open();
      const peers = openPeerDatabase(place, () => {});
      expect(valueOf(await peers.acquire(POLLING_LEASE, 'first', true))).toBe('us');
      valueOf(await store.write(written(1)));
      valueOf(await peers.write('first', [{ cluster: 'prod', part: 'view', body: '"a"' }], true));
      expect(valueOf(await peers.isOutdated())).toBe(false);
      // Simulates a migration while connections are open.
      await server.query(place, 'update rollcall.format set version = version + 1');
      expect(valueOf(await peers.isOutdated())).toBe(true);
      for (const refused of [await store.write(written(2)), await store.putToken(DISPLAY, 0)])
        expect(refused).toMatchObject({ error: { kind: 'newer' } });
      expect(valueOf(await peers.renew('first', [POLLING_LEASE]))).toEqual([]);
      valueOf(await peers.release('first'));
      expect(valueOf(await peers.acquire(POLLING_LEASE, 'second', true))).toBe('nobody');
      const late = openPeerDatabase(place, () => {});
      for (const each of [peers, late]) {
        expect(valueOf(await each.read(0))).toMatchObject([{ body: '"a"' }]);
        await each.close();
      }
    });

    test('reads a history of format 3 without migrating it', async () => {
      valueOf(await open().write(written(1)));
      const exported = await textOf(place);
      await server.query(place, 'drop table rollcall.records');
      await server.query(place, 'alter table rollcall.displays drop column role, drop column expires_ms');
      await server.query(place, 'update rollcall.format set version = 3');
      expect(migrated(await textOf(place))).toBe(exported);
      expect(valueOf(await checkHistory(place))).toEqual([]);
      expect(valueOf(await readSize(place)).rows).toMatchObject({ changes: 1 });
      expect(await server.query(place, 'select version from rollcall.format')).toEqual([{ version: 3 }]);
    });

    test('migrates a history of format 4 without changing its rows', async () => {
      const lines = readReleased('history.jsonl', 'd0e21adf').toString().split('\n');
      valueOf(await importHistory(place, Readable.from(lines)));
      const exported = await textOf(place);
      await server.query(place, 'update rollcall.format set version = 4');
      valueOf(await open().lastChangeId());
      expect(await server.query(place, 'select version from rollcall.format')).toEqual([{ version: 14 }]);
      expect(await textOf(place)).toBe(exported);
    });

    test.each(['a move', 'an upgrade', 'an interrupted conversion to format 11'])(
      'one of two processes removes the secrets after %s',
      async (origin) => {
        const file = scratch.path(`${origin}.db`);
        await writeFile(file, readReleased('rollcall.db', '8cd2c220'));
        valueOf(await moveHistory(file, place, Date.now));
        // Autovacuum does this at some point, and keeps samples of the values.
        await server.query(place, 'analyze');
        if (origin === 'an upgrade')
          await server.query(
            place,
            'drop table rollcall.unconverted; update rollcall.format set version = 10',
          );
        else if (origin !== 'a move') await server.query(place, 'update rollcall.format set version = 11');
        expect(await textOf(place)).toMatch(/^[^\n]*"storeFormat":10/);
        const logged: string[] = [];
        const log = (_level: string, message: string) => void logged.push(message);
        const convert = async () => valueOf(await open().convert({ clusters: [], log }));
        await Promise.all([convert(), convert()]);
        expect(logged.filter((message) => message === 'the history is converted')).toHaveLength(1);
        expect(await textOf(place)).toMatch(/^[^\n]*"storeFormat":14/);
        expect(await textOf(place)).not.toMatch(/planted-/i);
        expect(valueOf(await checkHistory(place))).toEqual([]);
        await server.query(place, 'checkpoint');
        const leaking = `select name from (select 'base/' || oid || '/' as directory from pg_database
        where datname = current_database()) as own, pg_ls_dir(directory) as name
        where position('planted-' in pg_read_binary_file(directory || name)) > 0`;
        expect(await server.query(place, leaking)).toEqual([]);
      },
    );

    test.each([
      { origin: 'a move', statement: null, isCompacted: false },
      {
        origin: 'an upgrade',
        statement: 'delete from rollcall.unconverted; update rollcall.format set version = 11',
        isCompacted: false,
      },
      {
        origin: 'an upgrade of an uncompacted history',
        statement: 'update rollcall.unconverted set format = 11; update rollcall.format set version = 11',
        isCompacted: true,
      },
    ])('runs only the later steps for format 11 after $origin', async ({ statement, isCompacted }) => {
      const file = scratch.path('format-11.db');
      await writeFile(file, readReleased('rollcall.db', '1f0b1b14'));
      valueOf(await moveHistory(file, place, Date.now));
      if (statement !== null) await server.query(place, statement);
      const logged: string[] = [];
      valueOf(await open().convert({ clusters: [], log: (_level, message) => void logged.push(message) }));
      expect(logged[0]).toBe('converting the history from format 11');
      expect(logged).toContainEqual(expect.stringContaining('step 3 of 3'));
      expect(logged.includes('compacting the history')).toBe(isCompacted);
      expect(await server.query(place, 'select * from rollcall.unconverted')).toEqual([]);
      const before = await textOf(file);
      expect(withoutConversion(await textOf(place), before)).toBe(migrated(before));
    });

    test.each([
      { name: 'periodic query', collect: periodicQueries, atLeast: 21 },
      { name: 'query of a past time', collect: pastQueries, atLeast: 2 },
    ])('no $name reads more than a few pages of a large history', async ({ collect, atLeast }) => {
      const db = connectPostgres(place, {
        writes: true,
        maxConnections: 1,
        queryTimeoutMs: 60_000,
        keepIdleConnections: true,
        prepare: (client) => prepare(client, 'keep'),
      });
      onTestFinished(() => db.destroy());
      const queries = await collect(db, new PostgresQueryCompiler(), 100_000);
      await server.query(place, 'analyze');
      const Plans = z.tuple([
        z.object({ Plan: z.object({ 'Shared Hit Blocks': z.int(), 'Shared Read Blocks': z.int() }) }),
      ]);
      const costly: string[] = [];
      for (const { sql, parameters } of queries.filter((each) => !each.sql.startsWith('insert'))) {
        const explained = CompiledQuery.raw(`explain (analyze, buffers, format json) ${sql}`, [
          ...parameters,
        ]);
        const { rows } = await db.executeQuery<{ 'QUERY PLAN': unknown }>(explained);
        const [{ Plan: plan }] = Plans.parse(rows[0]?.['QUERY PLAN']);
        // The smallest of the tables has 700 pages.
        if (plan['Shared Hit Blocks'] + plan['Shared Read Blocks'] > 100) costly.push(sql);
      }
      expect(queries.length).toBeGreaterThanOrEqual(atLeast);
      expect(costly).toEqual([]);
    });

    test('an empty database is neither read as a history nor initialized', async () => {
      for (const refused of [await checkHistory(place), await readSize(place)])
        expect(refused).toMatchObject({ error: { kind: 'not-found' } });
      expect(await server.query(place, `select to_regnamespace('rollcall') as made`)).toEqual([
        { made: null },
      ]);
    });

    it('reports a damaged index as such, and records again after REINDEX', async () => {
      const store = open();
      valueOf(await store.write(batch(1, DAY_0, { changes: [change(1, DAY_0)] })));
      const [index] = await server.query(
        place,
        `select current_setting('data_directory') || '/' || pg_relation_filepath('rollcall.changes_by_time') as file`,
      );
      await server.query(place, 'checkpoint');
      await server.stop();
      const file = String(index?.['file']);
      await writeFile(file, (await readFile(file)).fill(0, 8192));
      await server.start();
      const next = batch(2, DAY_0 + 1, { changes: [change(2, DAY_0 + 1)] });
      await expect.poll(() => store.write(next)).toMatchObject({ error: { kind: 'corrupt-index' } });
      await server.query(place, 'REINDEX SCHEMA rollcall');
      valueOf(await store.write(next));
      expect(valueOf(await store.size()).rows).toMatchObject({ changes: 2 });
    });

    it('keeps an older format when a command manages tokens, until the proxy opens it', async () => {
      valueOf(await open().tokens());
      await server.query(
        place,
        'drop table rollcall.unconverted, rollcall.note_incidents; update rollcall.format set version = 10',
      );
      const format = () => readHistory(place, async (_db, version) => version);
      const command = valueOf(await openStore(place, null));
      opened.push(command);
      valueOf(await command.putToken(DISPLAY, 0));
      expect(valueOf(await command.tokens())).toEqual([DISPLAY]);
      expect(await format()).toBe(10);

      await server.query(place, 'update rollcall.format set version = 3');
      const tooOld = valueOf(await openStore(place, null));
      opened.push(tooOld);
      expect(await tooOld.tokens()).toMatchObject({ error: { message: expect.stringContaining('restart') } });

      await server.query(place, 'update rollcall.format set version = 10');
      valueOf(await open().convert(WITHOUT_CONFIGURATION));
      expect(await format()).toBe(14);
    });

    describe('a history that was in SQLite', () => {
      let file: string;
      let sqlite: HistoryStore;
      beforeEach(async () => {
        file = scratch.path('rollcall.db');
        await writeFile(file, readReleased('rollcall.db'));
        sqlite = valueOf(await openSqlite(file));
        opened.push(sqlite);
        valueOf(await sqlite.putToken(DISPLAY, 0));
      });
      const move = async () => valueOf(await moveHistory(file, place, Date.now));
      const more = (seq: number) => {
        const atMs = DAY_0 + seq;
        return batch(seq, atMs, {
          facts: [fact('ü', atMs, { seq })],
          // PostgreSQL text cannot contain NUL.
          changes: [change(10_000 + seq, atMs, { note: 'a\0b' })],
          occurrences: [lifecycle(atMs, 'web')],
          samples: [sample(atMs)],
        });
      };

      it('is exported from PostgreSQL as the released version exported it', async () => {
        const { rows } = await move();
        expect(rows).toBeGreaterThan(100);
        const text = readReleased('history.jsonl').toString();
        expect(withoutFooter(withoutConversion(await textOf(place), text))).toEqual(
          withoutFooter(migrated(text)),
        );
        expect(valueOf(await checkHistory(place))).toEqual([]);
        expect(valueOf(await open().tokens())).toEqual([DISPLAY]);
      });

      it('is moved during recording, and a second move copies newer rows', async () => {
        valueOf(await sqlite.write(more(1)));
        await move();
        valueOf(await sqlite.write(more(2)));
        valueOf(await sqlite.putToken({ ...DISPLAY, revokedAtMs: DAY_0 }, 0));
        valueOf(await sqlite.putToken({ ...DISPLAY, id: 'wall', tokenSha256: 'other' }, DAY_0 + 1));
        await move();
        expect(await textOf(place)).toBe((await textOf(file)).replaceAll(String.raw`\u0000`, '\uFFFD'));
        // ID sequences continue after the move.
        const store = open();
        expect(valueOf(await store.tokens()).map(({ id }) => id)).toEqual(['wall']);
        for (const each of [store, sqlite]) valueOf(await each.write(more(3)));
        const range = { cluster: 'prod', fromMs: 0, toMs: DAY_0 + 100, limit: 10 };
        expect(await store.occurrences(range)).toEqual(await sqlite.occurrences(range));
        // The database now has new rows, so another move is rejected.
        expect(await moveHistory(file, place, Date.now)).toMatchObject({ error: { kind: 'busy' } });
        await store.close();
        expect(await moveHistory(file, place, Date.now)).toMatchObject({ error: { kind: 'conflict' } });
      });

      it('is unused until fully moved, and an interrupted move resumes', async () => {
        await move();
        await server.query(
          place,
          `delete from rollcall.facts where id > 10; update rollcall.format set copy = 'begun'`,
        );
        expect(await open().lastChangeId()).toMatchObject({ error: { kind: 'busy' } });
        await move();
        expect(await textOf(place)).toBe(await textOf(file));
      });

      it('is imported from an export', async () => {
        const text = readReleased('history.jsonl').toString();
        async function* lines(): AsyncGenerator<string> {
          yield* text.trimEnd().split('\n');
        }
        valueOf(await importHistory(place, lines()));
        expect(await textOf(place)).toBe(text.replace('"format":1', '"format":1,"storeFormat":4'));
        expect(await importHistory(place, lines())).toMatchObject({ error: { kind: 'conflict' } });
        valueOf(await open().convert(WITHOUT_CONFIGURATION));
        expect(withoutFooter(withoutConversion(await textOf(place), text))).toEqual(
          withoutFooter(migrated(text)),
        );
        // The conversion adds the same rows as in SQLite.
        const copy = scratch.path('imported.db');
        valueOf(await importHistory(copy, lines()));
        await valueOf(await openSqlite(copy)).close();
        expect(await textOf(place)).toBe(await textOf(copy));
      });
    });
  });
});
