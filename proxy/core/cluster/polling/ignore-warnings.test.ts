import { expect, test } from 'vitest';
import { instance } from '#core/domain/testing/snapshots.ts';
import { warnOfInvalidIgnores } from './ignore-warnings.ts';

function warningsFor(...lists: string[][]): string[] {
  const warnings: string[] = [];
  const check = warnOfInvalidIgnores((message) => void warnings.push(message));
  for (const values of lists)
    check(values.map((ignore, index) => instance(`c${index}`, 'node-1', { ignore })));
  return warnings;
}

test('warns once for each invalid value', () => {
  expect(warningsFor(['oom-kills', 'x', 'x'], ['oom-kills', 'x', 'y'])).toEqual([
    expect.stringContaining('c1 and c2: "x"'),
    expect.stringContaining('c2: "y"'),
  ]);
});

test('keeps a value on one line', () => {
  expect(warningsFor(['a\nb'])).toEqual([expect.not.stringContaining('\n')]);
});

test('limits the number of warnings', () => {
  expect(warningsFor(Array.from({ length: 500 }, (_, index) => `x${index}`))).toHaveLength(100);
});
