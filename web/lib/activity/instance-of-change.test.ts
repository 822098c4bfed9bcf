import { expect, it } from 'vitest';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { instanceOfChange } from './instance-of-change.ts';

it.each(['default', 'shop'])('reads an instance in project %s', (project) => {
  const instance = { project, name: 'db-1' };
  expect(instanceOfChange({ kind: 'instance-problem', before: qualifiedName(instance) })).toEqual(instance);
});

it('ignores changes of other kinds', () => {
  expect(instanceOfChange({ kind: 'pool', before: 'local' })).toBeNull();
});
