/**
 * Preload script (`NODE_OPTIONS=--import .../wrong-clock.ts`) that simulates a clock change. It offsets
 * `Date.now` by the milliseconds in the file named by ROLLCALL_TEST_CLOCK.
 */
import { readFileSync } from 'node:fs';
import { env } from 'node:process';

const LOOK_EVERY_MS = 50;

const file = env['ROLLCALL_TEST_CLOCK'] ?? '';
const rightNow = Date.now.bind(Date);
let offMs = 0;

function look(): void {
  try {
    offMs = Number(readFileSync(file, 'utf8'));
  } catch {
    // The file does not exist yet.
  }
}

look();
setInterval(look, LOOK_EVERY_MS).unref();
Date.now = () => rightNow() + offMs;
