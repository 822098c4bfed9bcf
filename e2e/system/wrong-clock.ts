/**
 * Preload script (`NODE_OPTIONS=--import .../wrong-clock.ts`) that simulates a clock change. It offsets
 * `Date.now` by the milliseconds in the file named by ROLLCALL_TEST_CLOCK.
 */

import { readFileSync } from 'node:fs';
import { env } from 'node:process';

const CHECK_INTERVAL_MS = 50;

const file = env['ROLLCALL_TEST_CLOCK'] ?? '';
const realNow = Date.now.bind(Date);
let offMs = 0;

function readOffset(): void {
  try {
    offMs = Number(readFileSync(file, 'utf8'));
  } catch {
    // The file does not exist yet.
  }
}

readOffset();
setInterval(readOffset, CHECK_INTERVAL_MS).unref();
Date.now = () => realNow() + offMs;
