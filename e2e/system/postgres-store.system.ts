// Runs the shared store tests and the server-specific ones against a real PostgreSQL.
import { writeFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, test } from 'vitest';
import { checkHistory } from '../../proxy/history/upkeep/check.ts';
import { exportHistory } from '../../proxy/history/transfer/export.ts';
import { importHistory } from '../../proxy/history/transfer/import.ts';
import { moveHistory } from '../../proxy/history/transfer/move.ts';
import type { StoreLocation, PostgresLocation } from '../../proxy/history/location/location.ts';
import { openPostgres } from '../../proxy/history/postgres.ts';
import { readSize } from '../../proxy/history/upkeep/size.ts';
import { openSqlite } from '../../proxy/history/sqlite.ts';
import type { HistoryStore } from '../../proxy/history/store.ts';
import {
  DAY_0,
  DISPLAY,
  batch,
  change,
  fact,
  lifecycle,
  sample,
} from '../../proxy/history/testing/batches.ts';
import { expectNothingLost } from '../../proxy/history/testing/killed-writers.ts';
import { type Scratch, makeScratch } from '../../proxy/history/testing/scratch.ts';
import { historyStoreTests, valueOf } from '../../proxy/history/testing/store-suite.ts';
import { openPeerDatabase } from '../../proxy/peers/database.ts';
import { POLLING_LEASE } from '../../proxy/history/sql/postgres-peers.ts';
import { readReleased } from '../../proxy/testing/released.ts';
import { eventually } from '../contract/eventually.ts';
import { PASSWORD, type PostgresServer, startPostgres, whyNoPostgres } from './postgres-server.ts';

/** A migration changes only the header of an export. */
const migrated = (exported: string): string => exported.replace('"format":1', '"format":1,"storeFormat":5');

const whyNot = whyNoPostgres();

describe.skipIf(whyNot !== undefined)(`PostgreSQL${whyNot === undefined ? '' : ` (${whyNot})`}`, () => {
  let server: PostgresServer;
  beforeAll(async () => {
    server = await startPostgres();
  });
  afterAll(() => server?.close());

  historyStoreTests('a history in it', async () => {
    const store = openPostgres(await server.makeDatabase());
    return { store, dispose: () => store.close() };
  });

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
    const open = (of = place): HistoryStore => {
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
      expect(await server.query(place, 'select version from rollcall.format')).toEqual([{ version: 5 }]);
      expect(await textOf(place)).toBe(exported);
    });

    test('an empty database is neither read as a history nor initialized', async () => {
      for (const refused of [await checkHistory(place), await readSize(place)])
        expect(refused).toMatchObject({ error: { kind: 'not-found' } });
      expect(await server.query(place, `select to_regnamespace('rollcall') as made`)).toEqual([
        { made: null },
      ]);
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
        expect(await textOf(place)).toBe(migrated(readReleased('history.jsonl').toString()));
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
        expect(await textOf(place)).toBe(migrated(text));
        expect(await importHistory(place, lines())).toMatchObject({ error: { kind: 'conflict' } });
      });
    });
  });
});
