import { expect, it } from 'vitest';
import { plainMessage } from './plain-message.ts';

it.each([
  [
    'No heartbeat for 1m12.629149051s (2026-12-19 05:28:53.462790578 +0000 UTC)',
    'Last heartbeat 05:28:53 UTC',
  ],
  ['No heartbeat for 20s (2026-11-23 10:57:27 +0100)', 'Last heartbeat 10:57:27 +0100'],
  ['No heartbeat for 26h3m1.5s (2026-12-18 05:28:53.4 +0000 UTC)', 'Last heartbeat 2026-12-18 05:28:53 UTC'],
  ['No heartbeat for 20.465676514s', 'No heartbeat'],
  ['Unavailable due to maintenance', 'Unavailable due to maintenance'],
])('%s', (message, plain) => {
  expect(plainMessage(message)).toBe(plain);
});

it.each([
  ['2026-11-23 10:57:27 +0100', 'Last heartbeat 2026-11-23T09:57:27.000Z'],
  ['2026-13-45 10:57:27 +0100', 'Last heartbeat 10:57:27 +0100'],
])("converts %s to the reader's zone if it is a time", (time, plain) => {
  expect(plainMessage(`No heartbeat for 20s (${time})`, (atMs) => new Date(atMs).toISOString())).toBe(plain);
});
