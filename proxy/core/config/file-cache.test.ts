import { expect, it } from 'vitest';
import { HOUR_MS } from '../domain/time.ts';
import { cacheUntilFilesChange } from './file-cache.ts';

it("rereads hourly and when a file's content, existence or permissions change", () => {
  const texts = new Map([['a', 'one']]);
  let [mode, nowMs, reads] = [0o600, 0, 0];
  const files = {
    read: (path: string) => texts.get(path) ?? fail(),
    mode: () => mode,
    accessClass: () => 'owner' as const,
  };
  const look = cacheUntilFilesChange(
    (noted) => {
      reads += 1;
      noted.mode('a');
      return ['a', 'b'].map((path) => {
        try {
          return noted.read(path);
        } catch {
          return null;
        }
      });
    },
    { files, now: () => nowMs },
  );
  expect([look(), look(), reads]).toEqual([['one', null], ['one', null], 1]);
  texts.set('a', 'two');
  expect([look(), look(), reads]).toEqual([['two', null], ['two', null], 2]);
  texts.set('b', 'new');
  expect([look(), reads]).toEqual([['two', 'new'], 3]);
  texts.delete('b');
  expect([look(), reads]).toEqual([['two', null], 4]);
  mode = 0o644;
  look();
  look();
  expect(reads).toBe(5);
  nowMs += HOUR_MS;
  look();
  expect(reads).toBe(6);
  // The clock was set back.
  nowMs = 0;
  look();
  expect(reads).toBe(7);
});

function fail(): never {
  throw Object.assign(new Error('no such file'), { code: 'ENOENT' });
}
