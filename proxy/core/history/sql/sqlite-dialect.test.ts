import { sql } from 'kysely';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type Connection, MEMORY, connect } from './connect.ts';
import { attempt } from './store-error.ts';

let connection: Connection;
beforeEach(() => {
  connection = connect(MEMORY);
});
afterEach(() => connection.sql.destroy());

test('returns plain objects', async () => {
  const { rows } = await sql`select 1 as id, ${undefined} as missing`.execute(connection.sql);
  expect(rows).toStrictEqual([{ id: 1, missing: null }]);
});

test('rounds an integer beyond 2^53', async () => {
  const { rows } = await sql`select 9007199254740993 as id union all select 1`.execute(connection.sql);
  expect(rows).toEqual([{ id: 2 ** 53 }, { id: 1 }]);
});

test.each(['', 'returning id'])('inserts a row with an ID beyond 2^53 once: %j', async (suffix) => {
  connection.database.exec("insert into notes values (9007199254740993, 'prod', 0)");
  await sql`insert into notes (cluster, created_ms) values (${'prod'}, 1) ${sql.raw(suffix)}`.execute(
    connection.sql,
  );
  const rows = await connection.sql.selectFrom('notes').select('created_ms').orderBy('id').execute();
  expect(rows).toEqual([{ created_ms: 0 }, { created_ms: 1 }]);
});

test('does not report a query after closing as a file that cannot be opened', async () => {
  const read = () => connection.sql.selectFrom('notes').selectAll().execute();
  await read();
  connection.database.close();
  expect(await attempt(read)).toMatchObject({ error: { kind: 'failed' } });
});
