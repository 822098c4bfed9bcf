import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatUtcTimestamp, reformatTimestamps } from './utc.ts';

const second = fc.integer({ min: 0, max: 300_000 }).map((seconds) => Date.UTC(2027, 0, 1) + seconds * 1000);

it('recovers every time that was written into a sentence', async () => {
  await fc.assert(
    fc.property(second, second, (atMs, nowMs) => {
      const text = `db stopped at ${formatUtcTimestamp(atMs, { nowMs })}.`;
      expect(reformatTimestamps(text, nowMs, String)).toBe(`db stopped at ${atMs}.`);
    }),
  );
});

it.each(['db is stopped ("locked since 03:12:07 UTC").', 'db stopped at 31:62:07 UTC.'])(
  'leaves %s',
  (text) => {
    expect(reformatTimestamps(text, 0, String)).toBe(text);
  },
);
