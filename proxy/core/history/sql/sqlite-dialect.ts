/** Adapts `node:sqlite` for Kysely, and caches prepared statements. */

import type { DatabaseSync, SQLInputValue, SQLOutputValue } from 'node:sqlite';
import { SqliteDialect, type SqliteStatement } from 'kysely';
import { boundedMap } from '#core/domain/bounded-map.ts';
import type { TableRow } from './table-pages.ts';

const STATEMENT_CACHE_SIZE = 200;

export function createSqliteDialect(database: DatabaseSync): SqliteDialect {
  const prepared = boundedMap<SqliteStatement>(STATEMENT_CACHE_SIZE);
  const prepare = (sql: string): SqliteStatement => {
    // Only writers start transactions, so every transaction takes the write lock immediately.
    if (sql === 'begin') return prepare('BEGIN IMMEDIATE');
    // SQLite itself has already rolled back after some errors, such as a full disk.
    if (sql === 'rollback' && !database.isTransaction) return prepare('SELECT 1 WHERE 0');
    const statement = prepared.get(sql) ?? prepareStatement(database, sql);
    prepared.set(sql, statement);
    return statement;
  };
  return new SqliteDialect({ database: { prepare, close: () => database[Symbol.dispose]() } });
}

function prepareStatement(database: DatabaseSync, sql: string): SqliteStatement {
  // Node.js's own row objects have no prototype, and take twice as long to read as arrays. BigInts are slow too,
  // so a query uses them only after it has failed without them. A write cannot be repeated like that.
  const statement = database.prepare(sql, { returnArrays: true, readBigInts: !/^\s*select\b/i.test(sql) });
  const columns = statement.columns().map(({ name }) => name);

  function readArrays(values: SQLInputValue[]): Record<string, SQLOutputValue>[] {
    try {
      return statement.all(...values);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      // An integer beyond 2^53 is rounded, so that one damaged row does not hide the others.
      statement.setReadBigInts(true);
      return statement.all(...values);
    }
  }

  const all = (parameters: readonly unknown[]): TableRow[] =>
    readArrays(toValues(parameters)).map((array) => {
      const row: TableRow = {};
      columns.forEach((name, index) => {
        const value = array[index];
        row[name] = typeof value === 'bigint' ? Number(value) : value;
      });
      return row;
    });

  return {
    reader: columns.length > 0,
    all,
    iterate: (parameters) => all(parameters).values(),
    run(parameters) {
      const result = statement.run(...toValues(parameters));
      // A statement keeps a copy of its values until it gets others. This passes none, and executes nothing.
      statement.iterate().return?.();
      return result;
    },
  };
}

/** Early releases of Node.js 26 reject undefined. */
const toValues = (parameters: readonly unknown[]): SQLInputValue[] =>
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Node.js checks each value
  parameters.map((value) => value ?? null) as SQLInputValue[];
