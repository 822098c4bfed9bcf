import { expect, test } from 'vitest';
import { failureOutput } from '../cli/output.ts';
import { remedyFor } from './remedy.ts';
import { toStoreFailure } from './sql/store-error.ts';

function adviceFor(code: string): string[] {
  const failure = toStoreFailure(Object.assign(new Error('from the server'), { code }));
  return [remedyFor(failure), failureOutput('history', failure).stderr];
}

test('a damaged index gets REINDEX before a restore', () => {
  for (const advice of adviceFor('XX002')) expect(advice).toMatch(/^(?!.*stop Rollcall).*REINDEX.*restore/i);
});

test('damaged data gets a restore', () => {
  for (const advice of adviceFor('XX001'))
    expect(advice).toMatch(/^(?!.*REINDEX).*stop Rollcall and restore/i);
});

test('another internal error gets neither', () => {
  for (const advice of adviceFor('XX000')) expect(advice).not.toMatch(/REINDEX|restore/i);
});
