import { expect, it } from 'vitest';
import { instanceApiPaths } from '#web/core/url/instance-paths.ts';
import { fitInRequest } from './InstanceStrip.tsx';

const namesThatFit = (names: string[]) =>
  fitInRequest(names.map((name) => [name, 'Running'])).map(([name]) => name);

it('leaves out a name that is too long for a request, and keeps the others', () => {
  expect(namesThatFit(['web', 'x'.repeat(10_000), 'db'])).toEqual(['web', 'db']);
});

it('keeps a request for many long names within 8 KiB', () => {
  const names = Array.from({ length: 100 }, (_, index) => `${'p'.repeat(60)}/${'n'.repeat(60)}${index}`);
  const fitting = namesThatFit(names);
  expect(fitting.slice(0, 50)).toEqual(names.slice(0, 50));
  expect(instanceApiPaths.spans('prod', 0, 1, fitting).length).toBeLessThan(8000);
});
