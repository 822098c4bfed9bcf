/** Damages a closed SQLite file, as a failing disk would. */

import { readFileSync, writeFileSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';

/** Edits the last block of a table or index. By default, it is filled with zeros. */
export function damageBlock(
  file: string,
  name: string,
  edit: (block: Buffer) => unknown = (block) => block.fill(0),
): void {
  const database = new DatabaseSync(file);
  const block = database
    .prepare(
      "SELECT pgoffset, pgoffset + pgsize AS next FROM dbstat WHERE name = ? AND pagetype = 'leaf' ORDER BY path DESC",
    )
    .get(name);
  database.close();
  if (block === undefined) throw new Error(`${file} has no table or index ${name}`);
  const bytes = readFileSync(file);
  edit(bytes.subarray(Number(block['pgoffset']), Number(block['next'])));
  writeFileSync(file, bytes);
}

export const damageHeader = (file: string): void => writeFileSync(file, readFileSync(file).fill(0, 0, 4096));

export function execute(file: string, sql: string): void {
  using database = new DatabaseSync(file);
  database.exec(sql);
}
