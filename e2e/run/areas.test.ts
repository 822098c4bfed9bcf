import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { AREAS, testsOf } from './areas.ts';
import { ROOT } from './program.ts';

const files = globSync('{bench,bin,e2e,packaging,proxy,web}/**/*.{test,contract,system,e2e}.{ts,tsx}', {
  cwd: ROOT,
});

test('every area that has tests names some that are there', () => {
  const names = AREAS.flatMap(({ tests }) => tests);
  expect(names.filter((name) => !files.some((file) => file.startsWith(name)))).toEqual([]);
});

test('a change runs the tests of its area, a test runs itself, and what is in no area runs them all', () => {
  expect(testsOf(['README.md'], files)).toEqual([]);
  expect(testsOf(['proxy/features/doctor/doctor.ts'], files).map((file) => file.split('/')[1])).toContain(
    'system',
  );
  expect(testsOf(['proxy/features/doctor/doctor.ts'], files).every((file) => file.includes('/doctor'))).toBe(
    true,
  );
  expect(testsOf(['e2e/specs/wall.e2e.ts'], files)).toEqual(['e2e/specs/wall.e2e.ts']);
  expect(testsOf(['proxy/app/serve.ts'], files)).toEqual(files);
});
