import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { AREAS, testsOf } from './areas.ts';
import { ROOT } from './program.ts';

const files = globSync('{bench,bin,e2e,packaging,proxy,web}/**/*.{test,contract,system,e2e}.{ts,tsx}', {
  cwd: ROOT,
});

test('every area with tests references existing tests', () => {
  const names = AREAS.flatMap(({ tests }) => tests);
  expect(names.filter((name) => !files.some((file) => file.startsWith(name)))).toEqual([]);
});

test('selects area tests for a change, a changed test itself, and otherwise all tests', () => {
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
