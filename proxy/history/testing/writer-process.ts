/**
 * Writes batches of consecutive numbers into the history of `argv[2]`, as JSON, as fast as it can, from `argv[3]` to `argv[4]`, and says each number once
 * it is acknowledged. For tests that kill it.
 */
import { writeSync } from 'node:fs';
import { flushCompileCache } from 'node:module';
import { DEFAULT_RETENTION } from '../retention.ts';
import { openStore } from '../open.ts';
import { HOUR } from './batches.ts';
import { timeOf, writeNumber } from './numbered.ts';

const [place = '', from = '', to = ''] = process.argv.slice(2);
/** Short ones, so that there are roll-ups and deletions to be killed at. */
const RETENTION = { ...DEFAULT_RETENTION, rawMs: 4 * HOUR, minuteMs: 48 * HOUR };

// Node would do it at the end, which a killed process does not reach.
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
