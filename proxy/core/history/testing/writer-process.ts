/**
 * Writes batches numbered `argv[3]` to `argv[4]` to the store at `argv[2]` (JSON), and prints each number
 * once it is acknowledged. Tests kill this process.
 */

import { writeSync } from 'node:fs';
import { flushCompileCache } from 'node:module';
import { openStore } from '../open.ts';
import { DEFAULT_RETENTION } from '../upkeep/retention.ts';
import { HOUR } from './batches.ts';
import { timeOf, writeNumber } from './numbered.ts';

const [place = '', from = '', to = ''] = process.argv.slice(2);
/** Short retention, so that kills also interrupt rollups and deletions. */
const RETENTION = { ...DEFAULT_RETENTION, rawMs: 4 * HOUR, minuteMs: 48 * HOUR };

// Node flushes on exit, which a killed process never reaches.
flushCompileCache();

const opened = await openStore(JSON.parse(place));
if (!opened.ok) throw new Error(opened.error.message);
for (let number = Number(from); number <= Number(to); number += 1) {
  const written = await writeNumber(opened.value, number);
  if (!written.ok) throw new Error(written.error.message);
  writeSync(1, `${number}\n`);
  if (number % 5 === 0) await opened.value.upkeep(RETENTION, timeOf(number));
}
await opened.value.close();
