import { expect, it } from 'vitest';
import { shouldReload } from './should-reload.ts';

const MINUTE_MS = 60_000;
const nowMs = Date.UTC(2026, 10, 25);

it.each([
  ['reloads if nothing has changed', null, 0, true],
  ['reloads two minutes after the last change', 2, 0, true],
  ['waits right after a change', 0, 0, false],
  ['waits within two minutes of a change', 1.9, 14, false],
  ['reloads after 15 minutes of continuous changes', 0, 15, true],
])('%s', (_, changedMin, waitedMin, expected) => {
  const changedAtMs = changedMin === null ? -Infinity : nowMs - changedMin * MINUTE_MS;
  expect(shouldReload({ nowMs, changedAtMs, sinceMs: nowMs - waitedMin * MINUTE_MS })).toBe(expected);
});
